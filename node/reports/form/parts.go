package form

import (
	"archive/zip"
	"bytes"
	"io"
	"path"
	"strings"
)

// part is a file within a workbook, with what the library doesn't tell about it.
type part struct {
	name    string
	content []byte
	links   []link      // if it lists another part's relationships
	sheets  []sheetLink // if it is the main part
	arrays  []area      // if it is a sheet: the cells of its array formulas
	size    int         // if it is a sheet: for how many cells the library would make room
	surplus []emptyCell // and those that lie outside the form
}

type link struct{ id, kind, target string }

type sheetLink struct{ name, id string }

// parts are those of a workbook, by partKey.
type parts map[string]*part

func partKey(name string) string {
	return strings.ToLower(path.Join("/", strings.ReplaceAll(name, `\`, "/")))
}

// readParts unpacks a workbook, and refuses one that is beyond a limit.
func (l limits) readParts(content []byte) (parts, error) {
	if err := l.check(byteQuota, (len(content)+1<<10-1)>>10); err != nil {
		return nil, err
	}
	z, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, unreadable()
	}
	all, unzipped := parts{}, 0
	c := &census{limits: l, counts: map[*quota]int{}, lengths: map[int]int{}, uses: map[int]int{}}
	for _, file := range z.File {
		unzipped += int(min(file.UncompressedSize64, maxUnzipped+1))
		if err := l.check(unzippedQuota, (unzipped+1<<20-1)>>20); err != nil {
			return nil, err
		}
		p := &part{name: file.Name}
		if p.content, err = readPart(file); err != nil || strings.HasSuffix(file.Name, "vbaProject.bin") {
			return nil, unreadable()
		}
		if err := c.count(p); err != nil {
			return nil, err
		}
		all[partKey(p.name)] = p
	}
	return all, c.checkTexts()
}

// readPart unpacks one file of a workbook. The caller must have checked its stated size, which the zip reader enforces.
func readPart(file *zip.File) ([]byte, error) {
	r, err := file.Open()
	if err != nil {
		return nil, err
	}
	defer r.Close()
	content := bytes.NewBuffer(make([]byte, 0, file.UncompressedSize64+bytes.MinRead))
	_, err = io.Copy(content, r)
	return content.Bytes(), err
}

// related returns the parts of a kind that a part refers to, or of any kind for "", by the ids of the relationships.
func (all parts) related(name, kind string) map[string]*part {
	folder, base := path.Split(partKey(name))
	found := map[string]*part{}
	if list := all[folder+"_rels/"+base+".rels"]; list != nil {
		for _, l := range list.links {
			if !path.IsAbs(l.target) {
				l.target = folder + l.target
			}
			if p := all[partKey(l.target)]; p != nil && (kind == "" || kind == l.kind) {
				found[l.id] = p
			}
		}
	}
	return found
}

// sheets returns the parts of the sheets by their names in lower case. No two may share a part or a name, because the
// library would read it again for each.
func (all parts) sheets(l limits) (map[string]*part, error) {
	byName, taken := map[string]*part{}, map[*part]bool{}
	for _, main := range all {
		if main.sheets == nil {
			continue
		}
		related := all.related(main.name, "")
		for _, s := range main.sheets {
			name, p := strings.ToLower(s.name), related[s.id]
			if _, twice := byName[name]; l == forUpload && (twice || p != nil && taken[p]) {
				return nil, invalid("Nhiều trang dùng chung một tên hoặc một nội dung. Hãy chép biểu sang một tệp mới.",
					"several sheets share the same name or content; copy the form into a new file")
			}
			byName[name], taken[p] = p, true
		}
	}
	return byName, nil
}
