package loadgen

import (
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/packs"
)

// Create saves a new record of any collection, as [Office.Save] saves a dossier.
func (o *Office) Create(collection string, values map[string]any) error {
	pack, err := packs.Commune()
	if err != nil {
		return err
	}
	c, known := pack.Collection(collection)
	if !known {
		return fmt.Errorf("there is no collection %q", collection)
	}
	writer := Dossiers{Collection: c, pack: o.dossiers.pack}
	var invalid error
	o.last, err = o.log.SaveEntry(o.scope, crdt.ClassRecords, func(entry *crdt.Entry) {
		entry.Stamp = o.clock.Next(o.now().UnixMilli())
		invalid = writer.create(entry, values)
	})
	return errors.Join(invalid, err)
}
