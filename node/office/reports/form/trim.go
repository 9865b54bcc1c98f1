package form

import (
	"archive/zip"
	"bytes"

	"github.com/vungxa/vungxa/node/base/formats/upload"
)

// Clerks format whole rows and columns, far beyond the form. The library would keep each such cell in memory, so this
// file leaves them out where there are many.

// emptyCell is a cell without a value or a formula, and its place among the bytes of its part.
type emptyCell struct{ row, col, from, to int32 }

// trim returns a workbook without the empty, formatted cells that lie outside its form. One that costs little memory
// stays as it is, with all its formatting.
func (all parts) trim(l limits, content []byte) ([]byte, error) {
	size := 0
	for _, p := range all {
		if len(p.surplus) > 0 {
			size += p.size
		}
	}
	if size <= maxCells {
		return content, nil
	}
	in, err := l.unzip(content)
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for _, file := range in.Parts {
		if p := all[upload.PartKey(file.Name)]; len(p.surplus) > 0 {
			err = p.writeTrimmed(z, file.Name)
		} else {
			err = z.Copy(file)
		}
		if err != nil {
			return nil, err
		}
	}
	err = z.Close()
	return out.Bytes(), err
}

func (p *part) writeTrimmed(z *zip.Writer, name string) error {
	var kept []byte
	done := int32(0)
	for _, c := range p.surplus {
		kept, done = append(kept, p.content[done:c.from]...), c.to
	}
	p.content, p.surplus = append(kept, p.content[done:]...), nil
	w, err := z.Create(name)
	if err == nil {
		_, err = w.Write(p.content)
	}
	return err
}
