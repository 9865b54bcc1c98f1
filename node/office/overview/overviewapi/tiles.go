package overviewapi

import (
	"context"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/tilemap"
	"github.com/vungxa/vungxa/node/feature/route"
)

// unitTile is the cell of a commune or province in the diagram.
type unitTile struct {
	tilemap.Tile
	Successor string `json:"successor" doc:"The code of the commune that it was merged into, or else its own."`
}

// unitTiles lays out the province, or the country, of the offices that have joined. It is empty until one has.
func (h Handlers) unitTiles(context.Context, route.Caller, *struct{}) (all jsontype.List[unitTile], err error) {
	if h.Writers == nil {
		return nil, nil
	}
	machines, err := h.Writers()
	if err != nil {
		return nil, err
	}
	for _, m := range machines {
		if unit, ok := places.Member(m.Commune); ok {
			tiles, err := tilemap.Layout(unit.Province.Code)
			for _, tile := range tiles {
				all = append(all, unitTile{tile, h.Pack().Successors.Communes.Successor(tile.Code)})
			}
			return all, err
		}
	}
	return nil, nil
}
