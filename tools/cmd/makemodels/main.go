// Command makemodels trains the models of node/ml on a corpus; `make models` runs it.
//
//	makemodels CORPUS OUT [TASK...]
//
// It writes models.bin and models.sha256 into the directory OUT. If tasks are named, it trains
// only those and keeps the sections of the others.
package main

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	accents "github.com/vungxa/vungxa/node/ml/accents/train"
	"github.com/vungxa/vungxa/node/ml/models"
	petition "github.com/vungxa/vungxa/node/ml/petition/train"
	procedure "github.com/vungxa/vungxa/node/ml/procedure/train"
)

// trainers make the sections "TASK/...". The same corpus must always give the same bytes.
var trainers = map[string]func(corpus fs.FS) (models.Sections, error){
	"accents":   accents.Train,
	"petition":  petition.Train,
	"procedure": procedure.Train,
}

func main() {
	if len(os.Args) < 3 || os.Args[1] == "" {
		fmt.Fprintln(os.Stderr, "usage: make models CORPUS=DIR [ONLY=TASK]; node/ml/DESIGN.md describes the corpus")
		os.Exit(2)
	}
	all, err := train(os.DirFS(os.Args[1]), os.Args[3:])
	if err == nil {
		err = write(os.Args[2], all.Encode())
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "makemodels:", err)
		os.Exit(1)
	}
}

func train(corpus fs.FS, tasks []string) (models.Sections, error) {
	all := models.Sections{}
	if len(tasks) == 0 {
		tasks = slices.Sorted(maps.Keys(trainers))
	} else if kept, err := models.Shipped(); err == nil {
		maps.Copy(all, kept)
	}
	for _, task := range tasks {
		if trainers[task] == nil {
			return nil, fmt.Errorf("there is no task %q", task)
		}
		made, err := trainers[task](corpus)
		if err != nil {
			return nil, fmt.Errorf("train %s: %w", task, err)
		}
		maps.DeleteFunc(all, func(name, _ string) bool { return strings.HasPrefix(name, task+"/") })
		maps.Copy(all, made)
	}
	return all, nil
}

func write(dir, file string) error {
	if len(file) > models.MaxBytes {
		return fmt.Errorf("the models take %d bytes, more than the %d allowed", len(file), models.MaxBytes)
	}
	hash := models.Hash(file)
	fmt.Printf("models.bin: %d bytes, SHA-256 %s\n", len(file), hash)
	return errors.Join(
		os.WriteFile(filepath.Join(dir, "models.bin"), []byte(file), 0o644),
		os.WriteFile(filepath.Join(dir, "models.sha256"), []byte(hash+"\n"), 0o644))
}
