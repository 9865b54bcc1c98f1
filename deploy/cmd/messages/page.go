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
const load = async (name) => (await runnerImport('./src/base/i18n/' + name + '.ts')).module[name]
const pairs = (vi, en, path) =>
  typeof vi === 'string'
    ? [{ vi, en, place: path.join('.') }]
    : Object.keys(vi).flatMap((key) => pairs(vi[key], en?.[key], [...path, key]))
console.log(JSON.stringify(pairs(await load('vi'), await load('en'), [])))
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
