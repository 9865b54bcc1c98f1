package form

import (
	"bytes"
	"path"
	"strings"

	"github.com/vungxa/vungxa/node/base/formats/upload"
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

// parts are those of a workbook, by upload.PartKey.
type parts map[string]*part

// unzip opens a workbook, unless it is too large.
func (l limits) unzip(content []byte) (*upload.Zip, error) {
	if err := l.check(byteQuota, (len(content)+1<<10-1)>>10); err != nil {
		return nil, err
	}
	if !bytes.HasPrefix(content, []byte("PK")) && l == forUpload { // such as .xls, or a workbook with a password
		return nil, unreadable()
	}
	return upload.OpenZip(bytes.NewReader(content), int64(len(content)),
		upload.ZipLimits{MaxUnpacked: maxUnzipped, TooLarge: l.exceeded(unzippedQuota), Stored: l == forStored})
}

// readParts unpacks a workbook, and refuses one that is beyond a limit.
func (l limits) readParts(content []byte) (parts, error) {
	z, err := l.unzip(content)
	if err != nil {
		return nil, err
	}
	all := parts{}
	c := &census{limits: l, counts: map[*quota]int{}, lengths: map[int]int{}, uses: map[int]int{}}
	for _, file := range z.Parts {
		if strings.HasSuffix(file.Name, "vbaProject.bin") {
			return nil, unreadable()
		}
		p := &part{name: file.Name}
		if p.content, err = upload.ReadPart(file); err != nil {
			return nil, err
		}
		if err := c.count(p); err != nil {
			return nil, err
		}
		all[upload.PartKey(p.name)] = p
	}
	return all, c.checkTexts()
}

// related returns the parts of a kind that a part refers to, or of any kind for "", by the ids of the relationships.
func (all parts) related(name, kind string) map[string]*part {
	folder, base := path.Split(upload.PartKey(name))
	found := map[string]*part{}
	if list := all[folder+"_rels/"+base+".rels"]; list != nil {
		for _, l := range list.links {
			if !path.IsAbs(l.target) {
				l.target = folder + l.target
			}
			if p := all[upload.PartKey(l.target)]; p != nil && (kind == "" || kind == l.kind) {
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
