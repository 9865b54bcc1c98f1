package form

import (
	"cmp"
	"math"

	"github.com/vungxa/vungxa/node"
)

// The workbook library keeps all that it parses in memory, and searches its lists once for each cell. So a workbook is
// counted before the library sees it. The manual lists the limits in docs/files.md.

// quota is the maximum for one kind of content in a workbook, such as rows or cells, with its name for error messages.
type quota struct {
	most   int
	vi, en string // what is counted
}

var (
	byteQuota      = &quota{MaxBytes >> 10, "KB", "KB"}
	unzippedQuota  = &quota{maxUnzipped >> 20, "MB khi giải nén", "MB when unpacked"}
	sheetQuota     = &quota{256, "trang", "sheets"}
	rowQuota       = &quota{MaxRows, "dòng trong một trang", "rows in a sheet"}
	allRowQuota    = &quota{10 * MaxRows, "dòng trong tất cả các trang", "rows in all sheets"}
	cellQuota      = &quota{maxCells, "ô trong vùng có nội dung", "cells in the area with content"}
	formattedQuota = &quota{10 * maxCells, "ô, kể cả ô trống có định dạng", "cells, empty formatted ones included"}
	valueQuota     = &quota{2 * maxCells, "giá trị", "values"}
	textQuota      = &quota{2_000_000, "byte chữ, tính ở mọi ô", "bytes of text, counted in every cell"}
	nameQuota      = &quota{4_000_000, "byte tên dòng và tên cột, tính ở mọi ô",
		"bytes of labels and headings, counted for every input"}
	widthQuota     = &quota{1000, "cột có nội dung", "columns with content"}
	formulaQuota   = &quota{maxFormulaBytes, "byte công thức", "bytes of formulas"}
	fillQuota      = &quota{2000, "vùng kéo công thức", "ranges with a dragged formula"}
	mergeQuota     = &quota{3000, "ô gộp", "merged cells"}
	columnQuota    = &quota{20_000, "định dạng cột", "column formats"}
	ruleQuota      = &quota{10 * maxCells, "ô trong các quy tắc nhập liệu", "cells in validations and their lists"}
	elementQuota   = &quota{200_000, "kiểu định dạng, tên vùng và mục khác", "styles, names and other elements"}
	depthQuota     = &quota{100, "tầng XML", "levels of XML"}
	attributeQuota = &quota{10_000, "thuộc tính trong một thẻ XML", "attributes in an XML tag"}
)

// limits selects the set of size limits for a workbook: those for a new upload, or those for a stored template.
type limits int

const (
	forUpload limits = iota
	forStored        // those under which an earlier release may have accepted it
)

// storedLimits are the size limits for templates that were accepted before: only those that earlier releases had.
var storedLimits = map[*quota]int{
	byteQuota: byteQuota.most, unzippedQuota: unzippedQuota.most, rowQuota: rowQuota.most, allRowQuota: allRowQuota.most,
	cellQuota: cellQuota.most, formattedQuota: formattedQuota.most, valueQuota: valueQuota.most,
	formulaQuota: 100 * maxCells,
}

func (l limits) most(q *quota) int {
	if l == forStored {
		return cmp.Or(storedLimits[q], math.MaxInt)
	}
	return q.most
}

func (l limits) check(q *quota, n int) error {
	if n <= l.most(q) {
		return nil
	}
	return l.exceeded(q)
}

func (l limits) exceeded(q *quota) error {
	return node.Errorf(node.TooLarge,
		"Biểu quá lớn (tối đa %d "+q.vi+"). Hãy xóa ảnh, các dòng và trang không dùng, hoặc chép biểu sang một tệp mới.",
		"the form is too large (at most %d "+q.en+"); remove pictures and unused rows and sheets, or copy the form into "+
			"a new file", l.most(q))
}
