// Command messages writes all texts that exist in Vietnamese and English into one workbook, for a native speaker to
// review: messages FILE.xlsx. It runs at the root of the project, and needs the page's node_modules.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/tools/lint"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: messages FILE.xlsx")
		os.Exit(2)
	}
	if err := run(os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, "messages:", err)
		os.Exit(1)
	}
}

// message is a text in both languages, with the place where it is written.
type message struct{ VI, EN, Place string }

// part is the messages of one part of the product.
type part struct {
	name     string
	messages []message
}

func run(file string) error {
	tree, err := lint.Load(".")
	if err != nil {
		return err
	}
	page, pageErr := pageMessages("desktop/frontend")
	packs, packsErr := packMessages(tree)
	program, programErr := programMessages(tree)
	if err := errors.Join(pageErr, packsErr, programErr); err != nil {
		return err
	}
	var table bytes.Buffer
	if err := writeTable(&table, []part{{"Trang / page", page}, {"Sổ / packs", packs}, {"Go", program}}); err != nil {
		return err
	}
	if err := os.WriteFile(file, table.Bytes(), 0o644); err != nil {
		return err
	}
	fmt.Printf("Wrote %s: %d texts of the page, %d of the packs and %d of the Go code.\n",
		file, len(page), len(packs), len(program))
	return nil
}

func programMessages(tree *lint.Tree) (all []message, err error) {
	found, err := lint.Messages(tree)
	for _, m := range found {
		all = append(all, message{m.VI, m.EN, fmt.Sprintf("%s:%d", m.Path, m.Line)})
	}
	return all, err
}

var columns = []sheet.Column{
	{Heading: "Phần / part", Width: 14},
	{Heading: "Tiếng Việt", Width: 70},
	{Heading: "English", Width: 70},
	{Heading: "Sửa thành / correction", Width: 50},
	{Heading: "Ở đâu / where", Width: 60},
}

// writeTable writes a row for each message. One that a part repeats gets a single row, which names all its places.
func writeTable(w io.Writer, parts []part) error {
	table, err := sheet.NewWriter(w, sheet.XLSX, "Messages", columns)
	if err != nil {
		return err
	}
	for _, p := range parts {
		var distinct []message
		places := map[message][]string{}
		for _, m := range p.messages {
			text := message{VI: m.VI, EN: m.EN}
			if places[text] == nil {
				distinct = append(distinct, text)
			}
			places[text] = append(places[text], m.Place)
		}
		for _, m := range distinct {
			if err := table.Write(p.name, m.VI, m.EN, "", strings.Join(slices.Compact(places[m]), "; ")); err != nil {
				return err
			}
		}
	}
	return table.Close()
}
