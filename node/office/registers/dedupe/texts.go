package dedupe

import (
	"cmp"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/fields"
)

var (
	keepBoth = node.Text{VI: "Đây là hai việc khác nhau: giữ cả hai", EN: "They are different: keep both"}

	twoPersons = node.Text{
		VI: "Hồ sơ của hai người khác nhau đang mang cùng một mã trên Cổng. Hãy gỡ mã khỏi hồ sơ ghi nhầm. " +
			"Nếu thật ra là một người, hãy sửa họ tên, ngày sinh hoặc số định danh trước.",
		EN: "The records of two different persons have the same portal code. Clear it where it is wrong. " +
			"If they are one person, first correct the name, date of birth or identity number.",
	}
	bothDeleted = node.Text{
		VI: "Mục này bị ghi trùng, và mỗi máy đã xóa một bản khác nhau nên không còn bản nào. Giữ lại bản nào?",
		EN: "This was entered twice, and each machine deleted another copy, so none is left. Which one stays?",
	}
	decidedDifferently = node.Text{
		VI: "Một người đã xóa một trong hai bản này vì trùng, còn người ở máy khác lại giữ bản đó. Hãy chọn lại.",
		EN: "One of these two was deleted as a copy, while somebody on another machine kept it. Choose again.",
	}
	leftBehind = node.Text{
		VI: "Một trong hai bản này đã bị xóa vì trùng, nhưng vẫn còn việc khác gắn với bản đó. Hãy chọn lại.",
		EN: "One of these two was deleted as a copy, but other records still name it. Choose again.",
	}
	wishLeftBehind = node.Text{
		VI: "Một bản đã bị xóa vì trùng, nhưng chỉ bản đó ghi yêu cầu giữ kín của người dân. Hãy chọn lại.",
		EN: "One of these two was deleted as a copy, but only it has the citizen's wish for privacy. Choose again.",
	}
	correctedMeanwhile = node.Text{
		VI: "Tỉnh đã rút lại bản 1 trong lúc xã đang sửa bản đó, và đã gửi bản 2. Hiện cả hai đều được tính. " +
			"Nếu giữ bản 2, những gì xã đã ghi sẽ chuyển sang, trừ các ô đã được sửa ở bản 2.",
		EN: "The province took copy 1 back while the commune edited it, and has sent copy 2. Both are counted now. " +
			"If you keep copy 2, it gets the commune's edits, except in the fields that were changed in copy 2.",
	}
	withdrawnMeanwhile = node.Text{
		VI: "Tỉnh đã rút lại dòng này trong lúc xã đang sửa, nên dòng vẫn còn và vẫn được tính. " +
			"Máy chưa xác định được dòng nào thay cho nó; tỉnh có thể đã sửa tên hoặc gửi cho xã khác.",
		EN: "The province took this row back while the commune edited it, so it is still counted. " +
			"No row is known to replace it, but the province may have corrected its name or its commune.",
	}

	errRestricted = node.Errorf(node.Conflict,
		"Bản kia hạn chế người xem chặt hơn. Hãy giữ bản đó, hoặc hạn chế bản này như vậy trước.",
		"the other copy is more restricted; keep that one, or first restrict this one likewise")
	errRestrictedFiles = node.Errorf(node.Conflict,
		"Không tự chuyển được tệp sang việc hạn chế người xem. Hãy đính kèm lại vào bản này và gỡ khỏi bản kia trước.",
		"files can't be moved to a restricted record; first attach them here, and take them off the other copy")
	errSigned = node.Errorf(node.Conflict, "Bản kia đã ký nên không xóa được.",
		"the other copy is signed, so it can't be deleted")
	errPaid = node.Errorf(node.Conflict, "Bản kia đã thu phí nên phải ở lại trong sổ.",
		"a fee was paid for the other copy, so it must stay in the register")
	errBothPaid = node.Errorf(node.Conflict,
		"Cả hai bản đều đã thu phí. Hãy mở bản kia. Nếu người dân đã nộp hai lần thì bấm “Hoàn tiền”; nếu không, "+
			"chọn “Điều chỉnh phí” và bỏ đánh dấu đã thu. Sau đó chọn lại ở đây.",
		"both copies were paid; open the other, and press “Refund” if the citizen paid twice, or else take its "+
			"payment back under “Change the fee”; then choose again here")
	errWorkedOn = node.Errorf(node.Conflict,
		"Chỉ bản kia đã được giao hoặc xử lý. Hãy giữ bản đó, hoặc giao, xử lý bản này như vậy trước.",
		"only the other copy was assigned or worked on; keep that one, or first do the same with this one")
	errDelivered = node.Errorf(node.Conflict, "Bản kia đến qua tỉnh và nơi gửi đang theo dõi. Hãy giữ bản đó.",
		"the other copy came through the province, and its sender follows it; keep that one")
	errUnseenReferrer = node.Errorf(node.Forbidden,
		"Bạn không chuyển được hết các việc gắn với bản kia. Hãy giữ bản đó, hoặc nhờ lãnh đạo quyết định.",
		"you can't move all that belongs to the other copy; keep that one, or ask a leader to decide")
	errSignedReferrer = node.Errorf(node.Conflict,
		"Có văn bản đã ký gắn với bản kia, nên bản đó phải được giữ lại.",
		"a signed document names the other copy, so that one must stay")
)

// question asks about two records that both exist.
func (r *register) question(p pair) node.Text {
	if r.sharesPortalCode(p) && r.personsDiffer(p) {
		return twoPersons
	}
	key, _ := r.sharedKey(p)
	var vi, en []string
	for _, name := range key.Fields {
		f, ok := r.Field(name)
		if ok && (p[0].Values[name] != nil || p[1].Values[name] != nil) && (!key.Strict() || vi == nil) {
			vi, en = append(vi, "“"+f.Label.VI+"”"), append(en, "“"+f.Label.EN+"”")
		}
	}
	text := node.Textf(
		"Có thể đã ghi hai lần: hai bản này trùng %[1]s. Nếu giữ một bản, tệp và các việc liên quan "+
			"sẽ chuyển sang bản đó, còn bản kia bị xóa cùng các bước xử lý và ý kiến ghi trên đó.",
		"This may have been entered twice: both copies have the same %[2]s. If you keep one, it gets the other's "+
			"files and linked records, and the other is deleted with its steps and remarks.",
		strings.Join(vi, ", "), strings.Join(en, ", "))
	if key.Strict() {
		text.VI += " Nếu chúng khác nhau, hãy mở một bản và sửa chỗ trùng."
		text.EN += " If they are different things, open one and correct that."
	}
	return text
}

// withSlipNote adds to a choice that the citizen's look-up doesn't find a deleted record.
func (r *register) withSlipNote(choice node.Text) node.Text {
	if r.Slips == nil {
		return choice
	}
	return node.Textf("%s. Phiếu của bản kia sẽ không tra cứu được: hãy in phiếu mới từ bản này cho người dân.",
		"%s. The other copy's slip won't work in the look-up: give the citizen a new slip from this one.", choice)
}

// keepText describes the choice of a pair's i-th record.
func (r *register) keepText(i int, kept, removed twin) node.Text {
	name := cmp.Or(r.ConsecutiveNumber(kept.Values), fields.Text(r.CodeField).Get(kept.Values))
	if r.UniqueTitle {
		name = fields.Text(r.TitleField).Get(kept.Values)
	}
	if name != "" {
		name = " (" + name + ")"
	}
	switch {
	case kept.deleted:
		return node.Textf("Khôi phục bản %d%s", "Restore copy %d%s", i+1, name)
	case removed.deleted:
		return node.Textf("Chỉ giữ bản còn lại%s", "Keep only the remaining copy%s", name)
	}
	by, ms := kept.UpdatedBy, kept.UpdatedMS // The last save may be the program's own, which gave it a number.
	if title := kept.Cells[r.TitleField].Siblings; len(title) > 0 {
		by, ms = title[0].Officer, title[0].AtMS
	}
	at := time.UnixMilli(ms).In(r.Zone()).Format("15:04 02/01/2006")
	return node.Textf("Giữ bản %d%s, do %s lưu lúc %s", "Keep copy %d%s, which %s saved at %s", i+1, name, by, at)
}
