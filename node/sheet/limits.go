package sheet

// All limits of files, in and out.
const (
	MaxRows     = 1_000_000
	MaxColumns  = 1000
	MaxRowBytes = 1 << 20
	TitleRows   = 60        // may stand above the headings
	MaxUpload   = 256 << 20 // bytes of a file that comes through the page

	maxSheets   = 256
	maxMerges   = 200_000   // of cells across rows, in one sheet
	maxUnzipped = 256 << 20 // bytes of a workbook's parts together; sheets are streamed
	maxPart     = 16 << 20  // bytes of a part that is read whole, such as the styles
	maxStrings  = 64 << 20  // bytes of a workbook's distinct texts, which stay in memory

	headRows    = TitleRows + 100
	sampleBytes = 64 << 10 // by which encoding and delimiter are judged
)

// ErrTooLarge refuses a file beyond a limit in bytes.
var ErrTooLarge = refuse("tệp quá lớn (tối đa %d MB; bảng tính khi mở ra tối đa %d MB, trong đó %d MB chữ); hãy chia nhỏ",
	"the file is too large (at most %d MB; a workbook may unpack to %d MB, with %d MB of distinct texts); split it", MaxUpload>>20, maxUnzipped>>20, maxStrings>>20)

var errTooManyRows = refuse("tệp có hơn %d dòng; hãy chia nhỏ", "the file has more than %d rows; split it", MaxRows)

func tooWide(row int) error {
	return refuse("dòng %d có hơn %d cột; hãy xóa các cột không cần", "row %d has more than %d columns; delete those that aren't needed", row, MaxColumns)
}
