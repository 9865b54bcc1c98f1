package api

import (
	"github.com/vungxa/vungxa/node/records/schema"
)

// Schema describes a pack to the page, as GET /schema answers.
type Schema = schemaAnswer

// SchemaOf describes one collection of a pack with the code lists that it uses, so that the page can show its form.
func SchemaOf(p *schema.Pack, c *schema.Collection) Schema {
	described := schemaOf(&schema.Pack{ID: p.ID, Version: p.Version, Label: p.Label}, nil, false)
	described.Collections = list[collection]{collectionOf(p, c)}
	for _, f := range c.Fields {
		if codes := p.CodeLists[f.List]; codes != nil {
			described.CodeLists[f.List] = codeListOf(codes)
		}
	}
	return described
}
