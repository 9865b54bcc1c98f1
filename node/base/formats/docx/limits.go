package docx

import (
	"cmp"
	"io"
	"math"

	"github.com/vungxa/vungxa/node"
)

// The limits of a template. A node is an XML element, an attribute or a piece of text.
const (
	MaxBytes        = 512 << 10 // as a file
	maxUnpacked     = 4 << 20
	maxParts        = 200
	maxNodes        = 200_000 // in all parts that are parsed; that is about a hundred pages
	maxPlaceholders = 5000
	maxDepth        = 120 // of elements, and with it of the recursion of everything that walks them
	maxFieldDepth   = 20  // of fields within fields, as in Word
)

// The limits of a document whose tables are read. A row or a paragraph may have maxNodes.
const (
	maxBody   = 48 << 20 // bytes of XML; that is some thousands of rows
	maxPieces = 500_000  // rows, cells, paragraphs, runs and lines
	maxGrid   = 1000     // lines of a table's grid that one cell spans
)

var errLongBody = invalid(
	"tệp Word quá dài (tối đa %d MB sau khi giải nén, %d nghìn ô và đoạn chữ); hãy chép bảng sang Excel",
	"the Word file is too long (at most %d MB unpacked, and %d thousand cells and pieces of text); copy its table "+
		"into Excel", maxBody>>20, maxPieces/1000)

// limits are those that differ for a template that an earlier release has accepted.
type limits struct {
	nodes, tags, placeholders int
	moreMemory                int  // beyond maxMemory
	stored                    bool // two parts' names may differ only in their escapes
}

var (
	uploadLimits = limits{nodes: maxNodes, tags: math.MaxInt, placeholders: maxPlaceholders}
	storedLimits = limits{
		nodes: maxUnpacked, tags: 300_000, placeholders: maxUnpacked, moreMemory: 3 * maxMemory, stored: true,
	}
)

// The limits of a filled file. Together with those above, they keep any file within 3 s of processor time and 100 MB.
const (
	maxMemory  = 48 << 20 // at any moment; the garbage collector needs as much again
	maxSteps   = 9_000_000
	maxWritten = 96 << 20 // before compression
)

// What things cost. A step is the time in which one node is written.
const (
	elementMemory, attributeMemory = 112, 32

	bytesPerStep      = 32 // of a template's names and texts
	valueBytesPerStep = 4  // of values and field codes, which are searched and changed
	copySteps         = 2  // for copying an element, and looking at it again
	lookupSteps       = 4  // for asking Values
	partSteps         = 500
)

// The reasons why a template is too large.
var (
	ErrTooLarge = tooLarge(
		"Tệp mẫu quá lớn (tối đa %d KB, và %d MB sau khi giải nén). Hãy bỏ bớt hoặc nén ảnh trong tệp.",
		"the template is too large (at most %d KB, and %d MB unpacked); remove or compress its pictures",
		MaxBytes>>10, maxUnpacked>>20)
	errParts = tooLarge("Tệp mẫu gồm quá nhiều ảnh và phần khác (tối đa %d). Hãy bỏ bớt ảnh.",
		"the template has too many pictures and other parts (at most %d); remove some pictures", maxParts)
	errNodes = tooLarge("Tệp mẫu quá dài (tối đa %d nghìn chi tiết về chữ và định dạng). Hãy rút gọn mẫu.",
		"the template is too long (at most %d thousand details of text and formatting); shorten it", maxNodes/1000)
	errPlaceholders = tooLarge("Tệp mẫu có quá nhiều chỗ điền (tối đa %d). Hãy bỏ bớt.",
		"the template has too many placeholders (at most %d); remove some", maxPlaceholders)
	errDepth = tooLarge("Bảng hoặc khung trong mẫu lồng nhau quá sâu (tối đa %d cấp XML). Hãy dùng mẫu đơn giản hơn.",
		"the template's tables or boxes are nested too deeply (at most %d levels of XML); simplify it", maxDepth)
	errFieldDepth = tooLarge("Các trường Word trong mẫu lồng nhau quá sâu (tối đa %d cấp). Hãy bỏ bớt.",
		"the template's Word fields are nested too deeply (at most %d levels); remove some", maxFieldDepth)
)

// The reasons why a filled file is too long.
var (
	errMemory = tooLong("%d MB bộ nhớ", "%d MB of memory", maxMemory>>20)
	errSteps  = tooLong("%d triệu chi tiết về chữ và định dạng",
		"%d million details of text and formatting", maxSteps/1e6)
	errWritten = tooLong("%d MB trước khi nén", "%d MB before compression", maxWritten>>20)
)

func tooLarge(vi, en string, args ...any) error { return node.Errorf(node.TooLarge, vi, en, args...) }

func tooLong(vi, en string, limit int) error {
	return tooLarge("Văn bản này dài quá (tối đa "+vi+"). Hãy lọc bớt danh sách, hoặc dùng mẫu gọn hơn.",
		"this document is too long (at most "+en+"); narrow the list, or use a simpler template", limit)
}

// budget counts what filling one file has cost. Loops stop early once err isn't nil, and the file is then dropped.
type budget struct {
	memory  int // of the present copy
	kept    int // memory that outlasts a copy: the template, new headers and lists, and the file itself
	spare   int // memory that it may take beyond maxMemory
	steps   int
	written int
	failed  error // another reason to stop
}

func (b *budget) err() error {
	switch {
	case b.memory+b.kept > maxMemory+b.spare:
		return cmp.Or(b.failed, errMemory)
	case b.steps > maxSteps:
		return cmp.Or(b.failed, errSteps)
	case b.written > maxWritten:
		return cmp.Or(b.failed, errWritten)
	}
	return b.failed
}

// memory estimates what an element needs without its children. Copies share their texts with the template.
func (e *element) memory() int { return elementMemory + attributeMemory*len(e.attrs) }

// steps estimates the time that an element takes without its children.
func (e *element) steps() int {
	size := len(e.name) + len(e.text)
	for _, attr := range e.attrs {
		size += len(attr.name) + len(attr.value)
	}
	return 1 + len(e.attrs) + size/bytesPerStep
}

// share returns an element for a copy that doesn't change it, and charges for writing it again.
func (b *budget) share(e *element) *element {
	e.each(func(inner *element) { b.steps += inner.steps() })
	return e
}

// clone returns a copy of an element and all in it, and charges for that.
func (b *budget) clone(e *element) *element {
	e.each(func(inner *element) { b.memory, b.steps = b.memory+inner.memory(), b.steps+copySteps })
	return b.share(e).clone()
}

// chargeText charges for a text that the template doesn't hold.
func (b *budget) chargeText(text string) {
	b.memory += len(text)
	b.steps += len(text) / valueBytesPerStep
}

// meter adds what is written to one of a budget's counts, and fails once the budget is spent.
type meter struct {
	to      io.Writer
	budget  *budget
	count   *int
	perByte int
}

func (m meter) Write(content []byte) (int, error) {
	*m.count += m.perByte * len(content)
	if err := m.budget.err(); err != nil {
		return 0, err
	}
	return m.to.Write(content)
}
