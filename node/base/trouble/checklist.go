package trouble

// checklist has what an office's checklist can find lacking, the most urgent first. It is the end of [All].
var checklist = []Trouble{
	{Code: MarkedLost, Item: 1, OfOffice: true, Gravity: Advisory, Mender: Province,
		Text: text("các máy được đánh dấu giữ khóa hồ sơ hạn chế đều đã mất",
			"the marked machines that held the keys to its restricted records are lost"),
		Advice: text("Hãy hỏi xã dùng máy nào thay, rồi cấp khóa ở Cài đặt › Máy được đọc hồ sơ hạn chế.",
			"Ask which machine takes over, and grant the keys under Settings › Machines for restricted records.")},
	{Code: NoAdmin, Item: 2, OfOffice: true, Gravity: Advisory, Mender: Province,
		Text: text("không còn người quản trị nào", "no administrator works there any more"),
		Advice: text("Hãy giúp xã cử người mới. Trên máy đã bảo vệ, việc này cần tờ khôi phục.",
			"Help the office to appoint one. On a protected machine, that takes the recovery sheet.")},
	{Code: NoLeader, Item: 3, OfOffice: true, Gravity: Advisory, Mender: Administrator,
		Text: text("không có ai giữ vai trò Lãnh đạo", "nobody there has the leader's role"),
		Advice: text("Hãy đề nghị xã thêm lãnh đạo ở Cài đặt › Cán bộ, để có người ký duyệt và xem đơn tố cáo.",
			"Ask it to add a leader under Settings › Officers, who signs and reads complaints.")},
	{Code: SoleAdmin, Item: 4, OfOffice: true, Gravity: Advisory, Mender: Administrator,
		Text: text("chỉ có một người quản trị", "it has only one administrator"),
		Advice: text("Hãy đề nghị xã cử thêm một người ở Cài đặt › Cán bộ, phòng khi người này vắng hoặc chuyển đi. "+
			"Người mới chỉ được tính khi đã đăng nhập và đặt mật khẩu.",
			"Ask it to appoint a second one under Settings › Officers, in case the first is away or leaves. "+
				"The new one counts once she has signed in and set a password.")},
	{Code: Unprotected, Item: 5, Gravity: Advisory, Mender: Administrator, Advice: finishChecklist,
		Text: text("có máy chưa bật bảo vệ dữ liệu", "a machine isn't protected")},
	{Code: NoSheet, Item: 6, Gravity: Advisory, Mender: Administrator, Advice: finishChecklist,
		ExplainedBy: []Code{Unprotected},
		Text: text("có máy chưa in hoặc chưa xác nhận tờ khôi phục",
			"a machine's recovery sheet isn't printed or confirmed")},
	{Code: NoBoxKey, Item: 7, Gravity: Advisory, Mender: Administrator, Advice: finishChecklist,
		Text: text("hộp không tự mở khóa được sau khi mất điện",
			"the box can't unlock itself after a power cut")},
	{Code: NoPassword, Item: 8, Gravity: Advisory, Mender: Administrator, Advice: finishChecklist,
		ExplainedBy: []Code{Unprotected},
		Text:        text("có máy chưa có mật khẩu của người quản trị", "a machine has no administrator's password")},
	{Code: SoleUnlocker, Item: 9, OfOffice: true, Gravity: Advisory, Mender: Administrator, Advice: finishChecklist,
		ExplainedBy: []Code{Unprotected},
		Text: text("chưa đủ hai người mở được máy chính",
			"fewer than two people are known to unlock the main machine")},
	{Code: SoleSignIn, Item: 10, OfOffice: true, Gravity: Advisory, Mender: Administrator, Advice: finishChecklist,
		ExplainedBy: []Code{Unprotected},
		Text: text("người quản trị chưa đăng nhập được ở máy thứ hai",
			"no administrator can sign in on a second machine")},
	{Code: NoDailyBackup, Item: 11, Gravity: Advisory, Mender: Administrator, Advice: finishChecklist,
		Text: text("có máy chưa có bản tự sao lưu gần đây", "a machine has no recent daily backup")},
	{Code: Unmarked, Item: 12, OfOffice: true, Gravity: Advisory, Mender: Administrator, Advice: finishChecklist,
		Text: text("chưa đánh dấu máy nào được đọc đơn tố cáo", "no machine is marked for denunciations")},
	{Code: SoleKey, Item: 13, OfOffice: true, Gravity: Advisory, Mender: Administrator, Advice: finishChecklist,
		Text: text("khóa của hồ sơ hạn chế chưa có bản thứ hai",
			"there is no second key to its restricted records")},
	{Code: FounderLeads, Item: 14, Gravity: Advisory, Mender: Administrator, Advice: finishChecklist,
		Text: text("người lập văn phòng chưa trả lại vai trò Lãnh đạo",
			"its founder hasn't given up the leader's role")},
	{Code: Unready, Item: 15, Gravity: Advisory, Mender: Administrator, Advice: finishChecklist,
		Text: text("chưa sẵn sàng cho dữ liệu thật", "it isn't ready for real data")},
}

var finishChecklist = text("Hãy đề nghị xã làm xong danh sách ở đầu trang Cài đặt, trên từng máy.",
	"Ask it to finish the checklist at the top of Settings, on each machine.")

// Items are the open items of a machine's checklist as they travel: bit n stands for the trouble whose Item is n.
// Bit 0 is always set, so that a finished checklist differs from that of a machine which reports none.
type Items uint64

// ItemsOf returns the items of a checklist in which these are open.
func ItemsOf(open ...Code) Items {
	items := Items(1)
	for _, code := range open {
		items |= 1 << Of(code).Item
	}
	return items
}

// Codes returns the open items that this program knows, and reports whether those are known to be all.
func (items Items) Codes() (open []Code, complete bool) {
	for _, t := range checklist {
		if items&(1<<t.Item) != 0 {
			open = append(open, t.Code)
		}
	}
	return open, ItemsOf(open...) == items
}
