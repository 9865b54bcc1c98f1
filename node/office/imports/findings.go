package imports

import (
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/node"
)

// cause is a kind of finding, with the sentences that tell a person what to do.
type cause struct {
	level        Level
	kind, vi, en string
}

// found creates a finding of this kind. The caller adds its position and value.
func (c cause) found(args ...any) *RowError {
	return &RowError{Level: c.level, Kind: c.kind, Reason: node.Textf(c.vi, c.en, args...)}
}

// refusal turns a rejection by the collection or the sink into a finding.
func refusal(why node.Text) RowError {
	return RowError{Level: LeftOut, Kind: strings.Join(strings.FieldsFunc(why.EN, unicode.IsDigit), "#"), Reason: why}
}

// Why rows are left out.
var (
	wrongWidth = cause{LeftOut, "width", "có %d giá trị mà dòng tiêu đề có %d cột; có lẽ một dấu ngăn cách nằm trong giá trị mà không có ngoặc kép",
		"has %d values where the header has %d columns; perhaps a delimiter stands in a value without quotation marks"}
	noKey       = cause{LeftOut, "no-key", "thiếu mã của nguồn, nên không nhận ra được dòng này lần sau", "the source's number is missing, so the row could not be recognised again"}
	sameKey     = cause{LeftOut, "same-key", "trùng mã với dòng %d nhưng khác nội dung; hãy giữ một dòng", "has the same number as row %d but says something else; keep one of them"}
	unknownCode = cause{LeftOut, "unknown-code", "mã này không có trong phần codes của tệp ánh xạ; hãy thêm vào", "the mapping has no such code; add it"}
	notALink    = cause{LeftOut, "not-a-link", "ô này không nhập từ tệp được; hãy bỏ cột này và liên kết trên trang của hồ sơ", "this field takes a record's id; leave the column out and link on the page"}
	failedCell  = cause{LeftOut, "failed-cell", "ô báo lỗi, hoặc công thức chưa có kết quả; hãy sửa trong Excel rồi lưu lại", "the cell shows an error, or its formula has no result; correct it in Excel and save again"}
	lostLetters = cause{LeftOut, "lost-letters", "chữ có dấu đã bị mất hoặc hỏng khi lưu; hãy lưu lại từ bản gốc thành .xlsx hoặc “CSV UTF-8”",
		"letters were lost or garbled when the file was saved; save the original again as .xlsx or “CSV UTF-8”"}
	exponent = cause{LeftOut, "exponent", "Excel đã viết số này ở dạng số mũ và làm mất chữ số; hãy đặt cột là Text và lấy lại số từ bản gốc",
		"Excel wrote this number with an exponent and lost digits; format the column as Text and take the number from the original"}
	lostZero = cause{LeftOut, "lost-zero", "số định danh chỉ có %d chữ số, có lẽ Excel đã bỏ số 0 ở đầu; hãy đặt cột là Text và thêm lại",
		"the identity number has only %d digits; Excel has probably dropped its leading zero; format the column as Text and put it back"}
	notADate  = cause{LeftOut, "not-a-date", "không phải ngày giờ viết theo dạng %s", "not a date written as %s"}
	noSuchDay = cause{LeftOut, "no-such-day", "không có ngày này trong lịch (đọc theo dạng %s); hãy sửa lại", "not a date written as %s: the calendar has no such day"}
	yearAlone = cause{LeftOut, "year-alone", "chỉ có năm, thiếu ngày và tháng; hãy điền đủ hoặc để trống", "a year without day and month; complete it or leave it empty"}
	wrongYear = cause{LeftOut, "wrong-year", "năm %04d không thể đúng; hãy sửa lại", "the year %04d can't be right; correct it"}
	eitherWay = cause{LeftOut, "either-way",
		"tệp có chỗ viết ngày và tháng theo thứ tự ngược lại, nên không rõ ngày này; hãy chọn thứ tự (trên trang, " +
			"hoặc --dates dmy, --dates mdy)",
		"other dates of the file have day and month the other way round, so this date is unclear; choose the order " +
			"(on the page, or --dates dmy, --dates mdy)"}
	cutValue = cause{LeftOut, "cut-off", "tệp có lẽ bị cắt ngang giữa giá trị này; hãy xuất hoặc chép lại tệp", "the file seems to be cut off within this value; export or copy it again"}
)

// Warnings about rows that are imported, but that a person should check.
var (
	maybeLostLetter = cause{Doubtful, "maybe-lost-letter", "có dấu ? ở chỗ lạ; có thể một chữ đã bị mất khi lưu", "a ? stands in an odd place; a letter may have been lost in saving"}
	maybeLostZero   = cause{Doubtful, "maybe-lost-zero", "có thể Excel đã bỏ số 0 ở đầu; hãy so với bản gốc", "Excel may have dropped a leading zero; compare it with the original"}
	oddProcedure    = cause{Doubtful, "odd-procedure", "mã thủ tục có dạng 1.001193; có thể Excel đã coi mã này là số và làm sai đi", "procedure codes look like 1.001193; Excel may have changed this one as a number"}
	becameDate      = cause{Doubtful, "became-date", "ô này là một ngày; có thể Excel đã tự đổi, như 12/5 thành ngày 12 tháng 5", "the cell holds a date; Excel may have made it of something like 12/5"}
	oddYear         = cause{Doubtful, "odd-year", "năm %d có đúng không?", "is the year %d right?"}
	maybeSwapped    = cause{Doubtful, "maybe-swapped", "Excel chỉ nhận các ngày từ 1 đến 12 của cột này, nên có thể đã đảo ngày và tháng; hãy so với bản gốc",
		"Excel recognised only days up to the 12th in this column, so it may have swapped day and month; compare it with the original"}
	fromFormula = cause{Doubtful, "formula", "ô có công thức; đã lấy kết quả lưu trong tệp, không tính lại", "the cell has a formula; its saved result was taken, not calculated again"}
	hiddenRow   = cause{Doubtful, "hidden-row", "dòng này đang bị ẩn hoặc bị lọc trong Excel", "the row is hidden or filtered out in Excel"}
	timeTwice   = cause{Doubtful, "time-twice", "giờ này có hai lần vì đồng hồ lùi lại; đã lấy lần đầu", "the clocks went back and this time occurred twice; the first was taken"}
	timeSkipped = cause{Doubtful, "time-skipped", "giờ này không có vì đồng hồ vặn tới; đã lấy theo giờ trước khi vặn", "the clocks went forward and this time didn't exist; the hour before the change was taken"}
)

// Notes that need no correction.
var (
	oldFont       = cause{Noted, "old-font", "đã chuyển từ phông cũ (TCVN3, VNI) sang Unicode", "converted from an old font (TCVN3, VNI) to Unicode"}
	passedOver    = cause{Noted, "passed-over", "dòng tiêu đề, tổng cộng hoặc ghi chú; không nhập", "a heading, total or remark; not imported"}
	leftByChoice  = cause{Noted, "left", "bạn đã bỏ chọn dòng này; không nhập", "you have unticked it; not imported"}
	sameRow       = cause{Noted, "same-row", "giống hệt dòng %d; chỉ tính một lần", "equal to row %d; counted once"}
	changesRecord = cause{Noted, "changes", "đã có hồ sơ mang mã này; dòng này sửa hồ sơ đó", "a record has this number already; the row changes it"}
	yearAdded     = cause{Noted, "year-added", "đã thêm năm, vì sổ đánh số lại mỗi năm", "the year was added, as the register starts counting again each year"}
)
