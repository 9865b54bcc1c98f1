package form

import (
	"unsafe"

	"github.com/xuri/excelize/v2"
)

// workbook points to an excelize.File without naming that type.
//
// The linker keeps every exported method of each type that reflection can reach, and reflection reaches a Book. With an
// ordinary pointer, the program would carry all of excelize's charts and spreadsheet functions, which it never calls
// and which weigh 2.7 MB.
type workbook struct{ pointer unsafe.Pointer }

func workbookOf(file *excelize.File) workbook { return workbook{unsafe.Pointer(file)} }

func (b *Book) file() *excelize.File { return (*excelize.File)(b.workbook.pointer) }
