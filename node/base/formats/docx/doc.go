// Package docx fills in Word files (Office Open XML, ECMA-376), and reads their tables with [ReadBlocks]. It knows
// nothing of records or registers.
//
// A template is an ordinary .docx file in whose text a clerk has typed placeholders, such as {{Name}}. They may stand
// in the body, in tables, in headers and footers, in text boxes and in watermarks. [Open] checks a file and finds them,
// and [Template.Fill] asks the caller's [Values] what each one stands for.
//
// # Runs
//
// Word keeps a paragraph's text in runs, and begins a new run wherever the formatting, the spelling check or a tracked
// change does. A placeholder is therefore often spread over several. Open accepts all tracked changes, and then gives
// each placeholder a run of its own, with the formatting of its first brace. Filling replaces only such runs, so a
// value that looks like a placeholder, like XML or like a field code stays plain text.
//
// # Repetition
//
// A placeholder that belongs to a list repeats its table row for each item, or its paragraph if it isn't in a table. A
// value of several lines becomes several paragraphs. Filling with several sets of values gives one file in which each
// set begins a new section. Word takes many things from the whole file, so each copy gets its own headers and page
// numbers (sections.go), numbered lists (lists.go), and bookmarks, shapes and fields (references.go).
//
// # Safety
//
// A template comes from outside, and the files that are made from it are opened on many machines. Open refuses macros
// and embedded objects. It leaves nothing that makes Word read another file or address, except links that a reader has
// to click: what is a mere leftover is removed (leftovers.go), and the rest is refused. Memory and work are counted
// while reading and filling (limits.go). Parts without text, such as pictures, are copied unchanged.
package docx
