package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
)

// pageScript prints the page's texts as JSON. The place of a text is its key.
const pageScript = `
import { runnerImport } from 'vite'
const { vietnameseByFile, english } = (await runnerImport('./src/testkit/texts.ts')).module
console.log(JSON.stringify(vietnameseByFile.flat().map(([place, vi]) => ({ vi, en: english.get(place), place }))))
`

// pageMessages returns the texts of the page whose source is in a directory.
func pageMessages(dir string) (all []message, err error) {
	script := exec.Command("node", "--input-type=module", "--eval", pageScript)
	script.Dir, script.Stderr = dir, os.Stderr
	out, err := script.Output()
	if err == nil {
		err = json.Unmarshal(out, &all)
	}
	if err != nil {
		return nil, fmt.Errorf("read the page's texts with Node.js: %w", err)
	}
	return all, nil
}
