// Package schema loads the definitions of collections: their fields, the allowed values, the labels in both languages,
// how each field merges, and which combinations of values are suspicious. Forms, lists, validation, search and sorting
// are all derived from them, so a new collection needs a YAML file and no code.
//
// # Packs
//
// A pack is a directory of YAML files (FORMAT.md describes every key). [Load] combines them with any number of overlay
// directories, which may add collections and code lists but not change existing ones. Any mistake makes it reject the
// whole pack, with an error that names the file, line and key, and says how to fix it.
//
// Fields are identified by number (Field.ID) in logs and stores, and by name everywhere else. A field's number, name,
// type and merge kind never change. Labels, code lists, policies, limits and checks may change between versions of a
// pack.
//
// # Values
//
// In Go, a value is one of these:
//
//   - nil, if it is missing;
//   - a string, for text, multiline, code and date (as "2006-01-02");
//   - a bool;
//   - an int64, for integer, money (in đồng) and datetime (as milliseconds since 1970-01-01T00:00:00Z);
//   - a [Fixed], for decimal;
//   - a []string, for list and files.
//
// [Field.Parse] converts from JSON and [Field.Present] converts back. [Field.Encode] and [Field.Decode] convert to and
// from canonical CBOR. An empty text or list is always treated as missing.
//
// Text is normalised to NFC and trimmed. It is otherwise unchanged, so users see what they typed.
//
// # Errors and warnings
//
// [Collection.Validate] returns the problems that prevent a save: an empty required field, or a failed check of
// severity refuse. [Collection.Flags] returns warnings, which mark a record but let it be saved. Data from other
// systems is often irregular, and a flagged record can be corrected later, while a rejected one is lost.
//
// # Open and closed code lists
//
// A closed list accepts only its own codes. An open list is one for which no official text was available: it accepts
// any code, and its items, if any, are suggestions. [Pack.WithItems] adds the items that an office imports later, to
// open lists only.
package schema
