package accesslog

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/records/schema"
)

var kindWords = map[access.Kind]node.Text{
	access.SignIn:       {VI: "Đăng nhập", EN: "Signed in"},
	access.SignInFailed: {VI: "Đăng nhập không thành", EN: "Failed to sign in"},
	access.Open:         {VI: "Mở hồ sơ", EN: "Opened a record"},
	access.Search:       {VI: "Tìm hoặc xem danh sách", EN: "Searched or read a list"},
	access.Listed:       {VI: "Thấy trong danh sách", EN: "Saw it in a list"},
	access.Export:       {VI: "Xuất dữ liệu", EN: "Exported data"},
	access.Download:     {VI: "Tải tệp hoặc in", EN: "Downloaded or printed"},
	access.Refused:      {VI: "Bị từ chối", EN: "Was refused"},
	access.Lost:         {VI: "Không ghi được vì đĩa đầy", EN: "Not logged, because the disk was full"},
}

var reasonWords = map[string]node.Text{
	access.ReasonRestricted:     {VI: "mở hồ sơ hạn chế", EN: "opening a restricted record"},
	access.ReasonField:          {VI: "mở hồ sơ ngoài lĩnh vực", EN: "opening a record of another field"},
	access.ReasonEnded:          {VI: "dùng phiên hoặc mã đã hết hiệu lực", EN: "using a session or token that has ended"},
	string(schema.Read):         {VI: "xem hồ sơ", EN: "reading records"},
	string(schema.Write):        {VI: "sửa hồ sơ", EN: "changing records"},
	string(schema.Figures):      {VI: "xem số liệu", EN: "reading figures"},
	string(schema.Export):       {VI: "xuất dữ liệu", EN: "exporting data"},
	string(schema.Delete):       {VI: "xóa hoặc khôi phục hồ sơ", EN: "deleting or restoring a record"},
	string(schema.SeeDeleted):   {VI: "xem hồ sơ đã xóa", EN: "seeing deleted records"},
	string(schema.ChangeFee):    {VI: "sửa phí", EN: "changing a fee"},
	string(schema.SeeResidents): {VI: "xem hộ dân", EN: "seeing households"},
	string(schema.Manage):       {VI: "làm việc quản trị", EN: "administering"},
}

var (
	backupWords = node.Text{VI: "Bản sao lưu", EN: "A backup"}
	findWords   = node.Text{VI: "Ô tìm kiếm", EN: "The search bar"}
	peopleWords = node.Text{VI: "Người dân", EN: "People"}

	directiveWords  = node.Text{VI: "Chỉ đạo", EN: "Directives"}
	dispatchWords   = node.Text{VI: "Văn bản gửi và nhận", EN: "Documents sent and received"}
	documentWords   = node.Text{VI: "Tệp của văn bản đến", EN: "The files of incoming documents"}
	duplicateWords  = node.Text{VI: "Người bị ghi hai lần", EN: "People recorded twice"}
	erasureWords    = node.Text{VI: "Xóa dữ liệu cá nhân", EN: "Erasing personal data"}
	hamletFormWords = node.Text{VI: "Phiếu từ thôn", EN: "Forms from hamlets"}
	hamletGridWords = node.Text{VI: "Hỏi các thôn", EN: "Questions to hamlets"}
	misdatedWords   = node.Text{VI: "Hồ sơ có thể sai ngày", EN: "Records that may be misdated"}
	reportWords     = node.Text{VI: "Báo cáo", EN: "A report"}
	scoreWords      = node.Text{VI: "Kết quả công việc", EN: "Work scores"}
	yearEndWords    = node.Text{VI: "Khóa sổ cuối năm", EN: "Closing the year's books"}
)

// operationWords say what an event is about if it names no register. Stored events may name routes that are gone.
var operationWords = map[string]node.Text{
	"back-up": backupWords, "add-daily-backup": backupWords,
	"vungxa backup": backupWords, "vungxa backup-daily": backupWords,
	"find": findWords, "find-by-body": findWords,
	"people": peopleWords, "people-by-body": peopleWords, "person": peopleWords, "person-by-body": peopleWords,
	"directives": directiveWords, "directive": directiveWords,
	"dispatch-arrivals": dispatchWords, "dispatch-origin": dispatchWords, "dispatch-status": dispatchWords,
	"province-document-status": dispatchWords, "unread-files": documentWords, "registered-file": documentWords,
	"duplicates": duplicateWords, "compare-duplicates": duplicateWords, "duplicate-decisions": duplicateWords,
	"merged-residents": duplicateWords, "erasure-plan": erasureWords, "erasure-search": erasureWords,
	"search-hamlet-forms": hamletFormWords, "hamlet-form": hamletFormWords, "hamlet-form-photo": hamletFormWords,
	"hamlet-requests": hamletGridWords, "hamlet-grid": hamletGridWords,
	"misdated-records": misdatedWords, "dates-waiting": misdatedWords,
	"report": reportWords, "report-rows": reportWords, "report-total": reportWords, "report-workbook": reportWords,
	"centre-notice": reportWords, "books-due": yearEndWords, "year-end": yearEndWords,
	"score-table": scoreWords, "score-sheet": scoreWords, "score-form": scoreWords, "preview-score": scoreWords,
	"scores-waiting": scoreWords,

	"vungxa dump":     {VI: "Mọi sổ", EN: "All registers"},
	"today":           {VI: "Hôm nay", EN: "Today"},
	"reminders":       {VI: "Nhắc việc", EN: "Reminders"},
	"approvals":       {VI: "Chờ duyệt", EN: "Approvals"},
	"figure-rows":     {VI: "Hồ sơ được tính trong số liệu", EN: "The records behind a figure"},
	"changes":         {VI: "Các thay đổi", EN: "The change feed"},
	"inbox":           {VI: "Việc cần quyết định", EN: "What waits for a decision"},
	"urgent":          {VI: "Việc khẩn", EN: "Urgent work"},
	"longest-overdue": {VI: "Việc quá hạn lâu nhất", EN: "The longest overdue work"},
	"promised":        {VI: "Hồ sơ đổi hạn vì ngày nghỉ", EN: "Dossiers moved by a day off"},
	"cash":            {VI: "Phí đã thu", EN: "Fees taken"},
	"benefits":        {VI: "Rà soát trợ cấp", EN: "The review of benefits"},
	"handout-list":    {VI: "Các đợt cấp phát", EN: "Hand-outs"},
	"handout-view":    {VI: "Danh sách cấp phát", EN: "A hand-out's list"},
	"life-events":     {VI: "Khai sinh, khai tử", EN: "Births and deaths"},
	"resident-search": {VI: "Nhân khẩu", EN: "Residents"},
	"relief-list":     {VI: "Hộ bị thiệt hại", EN: "Households hit by a disaster"},
	"suggest-delays":  {VI: "Việc có nguy cơ trễ hạn", EN: "Work that may be late"},
	"suggest-sorting": {VI: "Gợi ý phân loại phản ánh", EN: "Suggestions for a petition"},

	"list-portal-systems":    {VI: "Nguồn nhập hồ sơ", EN: "The sources of imported dossiers"},
	"procedures-by-body":     {VI: "Thủ tục", EN: "Procedures"},
	"preview-household-list": {VI: "Danh sách hộ đang nhập", EN: "A list of households being imported"},
}

// AccessLine is an event as the page and the command line show it.
type AccessLine struct {
	access.Event
	What    node.Text `json:"what"`
	About   node.Text `json:"about" doc:"The register, or what else it is about; may be empty."`
	Code    string    `json:"code,omitempty" doc:"With codes: the record's number, unless it is restricted or hidden."`
	Machine string    `json:"machine,omitempty" doc:"Of an event from a digest: its machine and office."`
}

func describe(pack *schema.Pack, event access.Event) AccessLine {
	out := AccessLine{Event: event, What: kindWords[event.Kind]}
	if reason, known := reasonWords[event.Reason]; known {
		out.What = node.Text{VI: out.What.VI + ": " + reason.VI, EN: out.What.EN + ": " + reason.EN}
	}
	if c, known := pack.Collection(event.Collection); known {
		out.About = c.Label
	} else {
		out.About = inWordsOf(pack, operationWords[event.Operation])
	}
	out.What = inWordsOf(pack, out.What)
	return out
}

// inWordsOf calls a record what the pack calls it. The English texts here say "record" already.
func inWordsOf(pack *schema.Pack, text node.Text) node.Text {
	if word := pack.Record.VI; word != "" {
		first, size := utf8.DecodeRuneInString(word)
		text.VI = strings.NewReplacer("hồ sơ", word, "Hồ sơ", string(unicode.ToUpper(first))+word[size:]).Replace(text.VI)
	}
	return text
}
