package main

import (
	"fmt"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"

	"github.com/vungxa/vungxa/tools/lint"
)

// packMessages returns the labels and hints of the built-in packs: all mappings with the keys vi and en.
func packMessages(tree *lint.Tree) (all []message, err error) {
	for _, f := range tree.Files {
		if !lint.IsPack(f.Path) {
			continue
		}
		parsed, err := parser.ParseBytes(f.Data, 0)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", f.Path, err)
		}
		for _, mapping := range ast.FilterFile(ast.MappingType, parsed) {
			m, err := messageOf(mapping.(*ast.MappingNode))
			m.Place = fmt.Sprintf("%s:%d", f.Path, mapping.GetToken().Position.Line)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", m.Place, err)
			}
			if m.VI != "" {
				all = append(all, m)
			}
		}
	}
	return all, nil
}

func messageOf(mapping *ast.MappingNode) (m message, err error) {
	texts := map[string]*string{"vi": &m.VI, "en": &m.EN}
	for _, entry := range mapping.Values {
		if text := texts[entry.Key.String()]; text != nil {
			if err := yaml.NodeToValue(entry.Value, text); err != nil {
				return message{}, err
			}
		}
	}
	return m, nil
}
