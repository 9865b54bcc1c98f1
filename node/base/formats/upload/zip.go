package upload

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"net/url"
	"path"
	"strings"

	"github.com/vungxa/vungxa/node"
)

// maxZipDirectory is the size in bytes of the longest list of parts that a zip file may have.
const maxZipDirectory = 4 << 20

// The reasons why a file can't be unpacked.
var (
	ErrDamaged = node.Errorf(node.Invalid,
		"Tệp này bị hỏng hoặc chưa chép xong. Hãy chép lại, hoặc mở bằng Word hay Excel rồi lưu lại.",
		"this file is damaged or was cut off; copy it again, or open it in Word or Excel and save it again")
	ErrPassword = node.Errorf(node.Invalid,
		"Tệp này có mật khẩu. Hãy bỏ mật khẩu rồi lưu lại.",
		"this file has a password; remove it and save the file again")
)

// ZipLimits are the limits of one kind of zip file. Their errors say how to make such a file smaller.
type ZipLimits struct {
	MaxUnpacked int64 // bytes of all parts together
	TooLarge    error

	MaxParts     int // If it is 0, only the length of the directory limits them.
	TooManyParts error

	// Stored marks a file that an earlier release has accepted, in which two parts may have one name.
	Stored bool
}

// Zip is an open zip file, such as an .xlsx or a .docx file. No part unpacks to more than the size that it states.
type Zip struct {
	Parts []*zip.File // in the file's order, without folders
	byKey map[string]*zip.File
}

// OpenZip reads the directory of a zip file, and checks it against the limits before anything is unpacked. It refuses
// two parts with one name, because another program might read the other one.
func OpenZip(file io.ReaderAt, size int64, limits ZipLimits) (*Zip, error) {
	archive, err := ReadDirectory(file, maxZipDirectory, func(r io.ReaderAt) (*zip.Reader, error) {
		return zip.NewReader(r, size)
	})
	switch {
	case node.CodeOf(err) == node.Invalid:
		return nil, err
	case err != nil:
		return nil, ErrDamaged // The library's error may quote the file.
	case limits.MaxParts > 0 && len(archive.File) > limits.MaxParts:
		return nil, limits.TooManyParts
	}
	const encrypted = 1 // among a part's flags
	z, room := &Zip{byKey: map[string]*zip.File{}}, uint64(limits.MaxUnpacked)
	for _, part := range archive.File {
		key := PartKey(part.Name)
		switch {
		case part.UncompressedSize64 > room:
			return nil, limits.TooLarge
		case strings.HasSuffix(part.Name, "/"), strings.HasSuffix(part.Name, `\`):
			continue
		case part.Flags&encrypted != 0:
			return nil, ErrPassword
		case z.byKey[key] != nil && !limits.Stored:
			return nil, ErrDamaged
		}
		room -= part.UncompressedSize64
		z.Parts, z.byKey[key] = append(z.Parts, part), part
	}
	return z, nil
}

// Part returns the part with a name, or nil.
func (z *Zip) Part(name string) *zip.File { return z.byKey[PartKey(name)] }

// PartKey returns the one form of a part's name, which may be written in any letter case, with escapes, and with the
// backslashes of some archivers on Windows. It begins with a slash.
func PartKey(name string) string {
	if unescaped, err := url.PathUnescape(name); err == nil {
		name = unescaped
	}
	return strings.ToLower(path.Join("/", strings.ReplaceAll(name, `\`, "/")))
}

// ReadPart unpacks a part of a [Zip], or of a file that this program has made. It trusts the size that the part states.
func ReadPart(part *zip.File) ([]byte, error) {
	r, err := part.Open()
	if err != nil {
		return nil, ErrDamaged
	}
	content := bytes.NewBuffer(make([]byte, 0, part.UncompressedSize64+bytes.MinRead))
	if _, err := io.Copy(content, r); errors.Join(err, r.Close()) != nil {
		return nil, ErrDamaged
	}
	return content.Bytes(), nil
}

// ReadDirectory calls read, a library's function that opens an archive, and fails if it reads more than limit bytes: it
// keeps every entry of the directory in memory. What the library reads later isn't limited.
func ReadDirectory[T any](file io.ReaderAt, limit int, read func(io.ReaderAt) (T, error)) (T, error) {
	limited := &limitedReaderAt{file: file, left: limit}
	directory, err := read(limited)
	if limited.left < 0 {
		err = node.Errorf(node.Invalid,
			"Tệp có quá nhiều thành phần (mục lục dài hơn %d KB). Hãy chép riêng nội dung sang một tệp mới.",
			"the file has too many parts (their directory is longer than %d KB); copy only its content into a new file",
			limit>>10)
	}
	limited.lifted = true
	return directory, err
}

type limitedReaderAt struct {
	file   io.ReaderAt
	left   int
	lifted bool
}

func (l *limitedReaderAt) ReadAt(p []byte, offset int64) (int, error) {
	if !l.lifted {
		if l.left -= len(p); l.left < 0 {
			return 0, io.ErrUnexpectedEOF
		}
	}
	return l.file.ReadAt(p, offset)
}
