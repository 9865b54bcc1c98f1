package pdf

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strconv"
)

// pageKeys are the entries of a page, or of a node above it, that decide what it shows.
var pageKeys = []name{"Kids", "Contents", "Resources", "MediaBox", "CropBox", "Rotate", "UserUnit", "Annots"}

// linkKeys are the entries of an annotation that lead elsewhere in the file, and show nothing.
var linkKeys = []name{"P", "Parent", "Dest", "A"}

// SamePagesAt reports whether the file had the same pages, with the same notes and stamps, when it was shorter. It
// ignores signatures and their appearances. If the comparison exceeds the budgets, the pages count as different.
func (f *File) SamePagesAt(length int) bool {
	if length >= len(f.data) {
		return true
	}
	earlier := newFile(f.data[:length])
	now := f.pagesDigest()
	earlier.scanned = f.scanned // All revisions share this budget.
	same := earlier.read() == nil && earlier.pagesDigest() == now
	f.scanned = earlier.scanned
	return same && !earlier.exhausted() && !f.exhausted()
}

// catalogKeys are the entries of the catalog, beside the pages, that can change what a viewer shows or does.
var catalogKeys = []name{"AcroForm", "OCProperties", "OpenAction", "AA", "Names", "NeedsRendering", "Collection"}

// ShowsTheSameAt reports whether all that follows a length is data that no viewer shows, such as the file's properties
// or what is needed to validate its signatures. Nobody has signed that part, so unlike [File.SamePagesAt] it also
// compares signatures' appearances, forms, layers and actions, and it requires a well-formed revision.
func (f *File) ShowsTheSameAt(length int) bool {
	added := bytes.Trim(f.data[length:], spaces)
	if len(added) == 0 {
		return true
	}
	if f.rebuilt || !bytes.Contains(added, []byte("startxref")) || !bytes.HasSuffix(added, []byte("%%EOF")) {
		return false
	}
	// Some viewers search for the objects themselves, and so find those that the cross-references leave out.
	for _, rebuild := range []bool{false, true} {
		earlier, isRead := f.strictDigest(length, rebuild)
		if now, isNowRead := f.strictDigest(len(f.data), rebuild); !isRead || !isNowRead || now != earlier {
			return false
		}
	}
	return true
}

// strictDigest sums up all that the file showed when it had a length. All revisions share the budget for reading.
func (f *File) strictDigest(length int, rebuild bool) (sum digest, ok bool) {
	revision := newFile(f.data[:length])
	revision.strict, revision.scanned = true, f.scanned
	if ok = revision.read() == nil; ok && rebuild {
		revision.rebuildCrossReferences()
	}
	pages := revision.pagesDigest()
	parts := pages[:]
	for _, key := range catalogKeys {
		part := revision.digestOf(revision.dict(revision.root)[key], false, 0)
		parts = append(parts, part[:]...)
	}
	f.scanned = revision.scanned
	return sha256.Sum256(parts), ok && !revision.exhausted() && !revision.hasGenerations
}

type digest = [sha256.Size]byte

func (f *File) pagesDigest() digest { return f.digestOf(f.dict(f.root)["Pages"], true, 0) }

// digestOf sums up a value with all that it refers to. isPage is set for a node of the tree of pages, and for a list of
// those.
func (f *File) digestOf(value any, isPage bool, depth int) digest {
	if depth > maxDepth {
		f.memory = maxMemory + 1
		return digest{}
	}
	var parts []byte
	kind := fmt.Sprintf("%T:", value) // Otherwise a string could be made to have the digest of any other value.
	add := func(part digest) { parts = append(parts, part[:]...) }
	switch value := value.(type) {
	case ref:
		return f.digestOfObject(value, isPage, depth+1)
	case []byte:
		parts = value
	case name:
		parts = []byte(value)
	case stream:
		add(f.digestOf(value.head, isPage, depth+1))
		parts = fmt.Append(parts, value.offset)
	case []any:
		for _, item := range value {
			add(f.digestOf(item, isPage, depth+1))
		}
	case dict:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			if entry := f.shown(value, key, isPage); entry != nil {
				add(sha256.Sum256([]byte(key)))
				add(f.digestOf(entry, isPage && key == "Kids", depth+1))
			}
		}
	default:
		kind, parts = "word:", fmt.Append(nil, value)
		// Programs that sign write one number in different ways.
		if n, err := strconv.ParseFloat(string(parts), 64); err == nil && !f.strict {
			parts = strconv.AppendFloat(nil, n, 'f', 2, 64)
		} else if err == nil && isDecimal(parts) { // PDF's fractions have single precision: 595.34997559 is 595.35.
			parts = strconv.AppendFloat(nil, float64(float32(n)), 'e', -1, 32)
			kind = "decimal:"
		}
	}
	return sha256.Sum256(append([]byte(kind), parts...))
}

// isDecimal reports whether a number has a point and no exponent, on which viewers would disagree.
func isDecimal(number []byte) bool { return string(bytes.Trim(number, "-0123456789")) == "." }

// stream stands for a stream in a digest. Its content counts by its place, since revisions only append.
type stream struct {
	head   any
	offset int
}

// digestOfObject reads each object once.
func (f *File) digestOfObject(id ref, isPage bool, depth int) digest {
	if _, known := f.digests[id]; !known {
		f.digests[id] = digest{} // This ends a cycle.
		if f.strict {            // It matters which object a cycle leads back to.
			f.digests[id] = sha256.Sum256(fmt.Append(nil, "cycle:", id))
		}
		f.memory += placeCost
		p := f.parserOf(id)
		value := p.value(0)
		if p.skip("stream") {
			value = stream{value, f.places[id].offset}
		}
		f.digests[id] = f.digestOf(value, isPage, depth)
	}
	return f.digests[id]
}

// shown returns an entry of a dictionary, or nil if it doesn't count.
func (f *File) shown(entries dict, key name, isPage bool) any {
	switch {
	case f.strict: // Only the ways to other pages are left out. Viewers follow Parent for what a page inherits.
		if entries["Rect"] != nil && (key == "P" || key == "Dest") ||
			entries["TransformMethod"] != nil && key == "Data" {
			return nil
		}
	case isPage && key == "Annots":
		all, _ := f.resolve(entries[key]).([]any)
		if all = slices.DeleteFunc(slices.Clone(all), f.isSignature); len(all) > 0 {
			return all
		}
		return nil
	case isPage && !slices.Contains(pageKeys, key), entries["Rect"] != nil && slices.Contains(linkKeys, key):
		return nil
	}
	return entries[key]
}

func (f *File) isSignature(annotation any) bool {
	widget := f.dict(annotation)
	return widget["FT"] == name("Sig") || f.dict(widget["Parent"])["FT"] == name("Sig")
}
