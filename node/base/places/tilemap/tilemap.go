// Package tilemap arranges a province's communes, or the country's provinces, as equal tiles on a grid, each near the
// place where it lies. The result is a diagram with north at the top. It has no borders and no scale: a dense city
// spreads out, and a far island is drawn just off the coast on its own side.
package tilemap

import (
	"image"
	"math"
	"slices"

	"github.com/vungxa/vungxa/node/base/places"
)

// Tile is the cell of a commune or a province.
type Tile struct {
	Code   string `json:"code" doc:"The code of the commune or province."`
	Name   string `json:"name" doc:"Its name in the national list."`
	Column int    `json:"column" doc:"From 0 in the west."`
	Row    int    `json:"row" doc:"From 0 in the north."`
	Island string `json:"island,omitempty" doc:"The name of a far island or archipelago, drawn closer than it lies."`
}

// Layout returns the tiles of a province's communes or, for the code of [places.Country], of the provinces.
func Layout(code string) ([]Tile, error) {
	mainland, islands, err := sitesOf(code)
	if err != nil {
		return nil, err
	}
	g := fitGrid(mainland)
	cells := g.spread(mainland)
	frame := bounds(cells).Inset(-2)
	for _, island := range islands {
		cells = append(cells, offshore(g.locate(island.at), frame, cells))
	}
	corner := bounds(cells).Min
	var tiles []Tile
	for i, s := range slices.Concat(mainland, islands) {
		s.Column, s.Row = cells[i].X-corner.X, cells[i].Y-corner.Y
		tiles = append(tiles, s.Tile)
	}
	return tiles, nil
}

func sitesOf(code string) (mainland, islands []site, err error) {
	if code == places.Country.Code {
		return provinceSites()
	}
	return communeSites(code)
}

// grid converts kilometres to cells. The cell (0, 0) is in the middle of the mainland.
type grid struct {
	origin point
	cellKM float64
}

func (g grid) locate(p point) point {
	return point{(p.x - g.origin.x) / g.cellKM, (p.y - g.origin.y) / g.cellKM}
}

func (p point) cell() image.Point { return image.Pt(int(math.Round(p.x)), int(math.Round(p.y))) }

// occupied returns the cells in which any site lies.
func (g grid) occupied(sites []site) (cells []image.Point) {
	for _, s := range sites {
		if cell := g.locate(s.at).cell(); !slices.Contains(cells, cell) {
			cells = append(cells, cell)
		}
	}
	return cells
}

// fitGrid shrinks the cells until most sites have their own. Smaller cells would leave holes between neighbours, and
// larger ones would round off the outline. It stops sooner if the diagram would get too large for a phone.
func fitGrid(sites []site) grid {
	const ownCellShare, maxSide = 0.7, 16
	for g := (grid{middle(sites), 200}); ; g.cellKM *= 0.97 {
		cells := g.occupied(sites)
		size := bounds(cells).Size()
		if float64(len(cells)) >= ownCellShare*float64(len(sites)) || max(size.X, size.Y) >= maxSide {
			return g
		}
	}
}

// spread gives each site its own cell, so that the sum of the squared displacements is least. Squares make many tiles
// move a little rather than one far, which keeps neighbours together.
func (g grid) spread(sites []site) (cells []image.Point) {
	area := bounds(g.occupied(sites)).Inset(-1)
	for area.Dx()*area.Dy() < len(sites) {
		area = area.Inset(-1)
	}
	cellAt := func(i int) image.Point { return area.Min.Add(image.Pt(i%area.Dx(), i/area.Dx())) }
	cost := make([][]float64, len(sites))
	for i, s := range sites {
		at := g.locate(s.at)
		for j := range area.Dx() * area.Dy() {
			dx, dy := at.x-float64(cellAt(j).X), at.y-float64(cellAt(j).Y)
			cost[i] = append(cost[i], dx*dx+dy*dy)
		}
	}
	for _, j := range assign(cost) {
		cells = append(cells, cellAt(j))
	}
	return cells
}

// offshore returns an island's cell: the nearest in the frame, or further out if that would touch another tile.
func offshore(at point, frame image.Rectangle, taken []image.Point) image.Point {
	length := at.distance(point{})
	step := point{at.x / length, at.y / length}
	at.x = min(max(at.x, float64(frame.Min.X)), float64(frame.Max.X-1))
	at.y = min(max(at.y, float64(frame.Min.Y)), float64(frame.Max.Y-1))
	touches := func(other image.Point) bool { return other.Sub(at.cell()).In(image.Rect(-1, -1, 2, 2)) }
	for slices.ContainsFunc(taken, touches) {
		at = point{at.x + step.x, at.y + step.y}
	}
	return at.cell()
}

func bounds(cells []image.Point) (r image.Rectangle) {
	for _, c := range cells {
		r = r.Union(image.Rect(c.X, c.Y, c.X+1, c.Y+1))
	}
	return r
}
