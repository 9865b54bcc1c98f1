package sheet

// All limits of files, in and out. The manual lists them in docs/files.md.
const (
	MaxRows     = 1_000_000
	MaxColumns  = 1000
	MaxRowBytes = 1 << 20
	TitleRows   = 60        // may stand above the headings
	MaxUpload   = 256 << 20 // bytes of a file that comes through the page

	maxSheets   = 256
	maxMerges   = 200_000   // of cells across rows, in one sheet
	maxUnzipped = 256 << 20 // bytes of a workbook's parts together; sheets are streamed
	maxStrings  = 64 << 20  // bytes of a workbook's distinct texts, which stay in memory
	maxStyles   = 150_000   // cell formats; likewise fonts, fills and number formats
	maxOldBytes = 40 << 20  // of an .xls file, which is read whole

	// The parts that describe a workbook, such as its styles and its names, are read whole. These hold for them together.
	maxDescription = 16 << 20 // bytes
	maxElements    = 1_000_000
	maxDepth       = 100

	maxOldDirectory = 256 << 10 // bytes of the directory that lists the parts of an .xls file

	headRows    = TitleRows + 100
	sampleBytes = 64 << 10 // by which encoding and delimiter are judged
)

const (
	copyListVI = "; hãy chép riêng danh sách sang một bảng tính mới (chỉ dán giá trị)"
	copyListEN = "; copy only the list's values into a new workbook"
)

// ErrTooLarge refuses a file beyond a limit in bytes.
var ErrTooLarge = refuse("tệp quá lớn (tối đa %d MB, kể cả khi giải nén); hãy chia nhỏ",
	"the file is too large (at most %d MB, also when it is unpacked); split it", MaxUpload>>20)

var (
	errTooManyRows = refuse("tệp có hơn %d dòng; hãy chia nhỏ", "the file has more than %d rows; split it", MaxRows)
	errLongRow     = refuse("có một dòng hoặc một ô dài hơn %d MB; hãy rút ngắn",
		"a row or a cell is longer than %d MB; shorten it", MaxRowBytes>>20)
	errTooManyStrings = refuse("bảng tính có hơn %d MB chữ; hãy chia nhỏ",
		"the workbook has more than %d MB of distinct texts; split it", maxStrings>>20)
	errOldTooLarge = refuse("tệp .xls lớn hơn %d MB; hãy lưu thành .xlsx",
		"the .xls file is larger than %d MB; save it as .xlsx", maxOldBytes>>20)
	errTooManySheets = refuse("bảng tính có hơn %d trang"+copyListVI,
		"the workbook has more than %d sheets"+copyListEN, maxSheets)
	errSharedSheet = refuse("nhiều trang của bảng tính dùng chung một nội dung, mà mỗi trang phải có riêng"+copyListVI,
		"several sheets share the same content, but each must have its own"+copyListEN)
	errTooManyMerges = refuse("một trang có hơn %d ô gộp"+copyListVI,
		"a sheet has more than %d merged cells"+copyListEN, maxMerges)
	errTooManyStyles = refuse("bảng tính có hơn %d kiểu định dạng"+copyListVI,
		"the workbook has more than %d styles"+copyListEN, maxStyles)
	errLongDescription = refuse("các kiểu định dạng và tên vùng vượt quá %d MB, %d mục hoặc %d tầng"+copyListVI,
		"the workbook's styles and names exceed %d MB, %d elements or %d levels"+copyListEN,
		maxDescription>>20, maxElements, maxDepth)
)

func tooWide(row int) error {
	return refuse("dòng %d có hơn %d cột; hãy xóa các cột không cần",
		"row %d has more than %d columns; delete those that aren't needed", row, MaxColumns)
}
