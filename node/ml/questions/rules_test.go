package questions

import "testing"

func TestAQuestionAboutARuleGetsNoUnsureFigure(t *testing.T) {
	o := office(t)
	for _, o.Leader = range []*Leader{nil, leaders()["@commune"]} {
		for _, question := range []string{
			"Thời hạn giải quyết khiếu nại lần đầu là bao lâu?", "thoi han giai quyet khieu nai lan dau la bao nhieu ngay",
		} {
			for _, reading := range o.Read(question) {
				if reading.Value.Figure != "" {
					t.Errorf("%q is read as the figure %s", question, reading.Value.Figure)
				}
			}
		}
		if all := o.Read("tỷ lệ hồ sơ đúng hạn tháng này"); len(all) == 0 || all[0].Value.Figure == "" {
			t.Errorf("a question about a figure is read as %+v", all)
		}
	}
}

func TestARequestOrANameIsNoQuestionAboutARule(t *testing.T) {
	for text, want := range map[string]bool{
		"Khiếu nại lần đầu giải quyết trong bao lâu?": true, "con nuoi co duoc doi ho khong": true,
		"đăng ký nghĩa vụ quân sự": false, "tôi có được trợ cấp không": false, "hồ sơ của cô Quyên": false,
	} {
		if got := AboutRule(text); got != want {
			t.Errorf("%q: got %t, want %t", text, got, want)
		}
	}
}
