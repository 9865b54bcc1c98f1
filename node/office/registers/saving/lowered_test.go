package saving

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestARefundAgainstALoweredPaymentIsAskedAbout(t *testing.T) {
	for _, lowered := range []values{{"Phi": int64(5000)}, {"NgayThuPhi": nil, "NguoiThuPhi": nil}} {
		for _, answer := range []func(counter){
			func(m counter) { m.choose("0") },
			func(m counter) { testkit.Check(t, m.cancel(clerk, january)) },
		} {
			a, b := yearsEnd(t)
			a.pay(clerk)
			a.sync(b)
			testkit.Check(t, b.change(b.because(chairman, "Thu nhầm"), lowered))
			a.closeYear()
			testkit.Check(t, a.refund(3000))
			a.sync(b)
			testkit.Equal(t, "the question", a.questions()[0].Kind, "refunds")
			answer(a)
			a.sync(b)
			testkit.Equal(t, "questions afterwards", len(b.questions()), 0)
		}
	}
}
