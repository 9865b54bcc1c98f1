package tilemap

import (
	"image"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/base/places"
)

func layout(t testing.TB, code string) []Tile {
	t.Helper()
	tiles, err := Layout(code)
	if err != nil {
		t.Fatal(err)
	}
	return tiles
}

func cellOf(tile Tile) point { return point{float64(tile.Column), float64(tile.Row)} }

func TestEveryUnitHasItsOwnCellNearItsNeighbours(t *testing.T) {
	for _, p := range append(places.Provinces(), places.Commune{Code: places.Country.Code, Name: "country"}) {
		t.Run(p.Name, func(t *testing.T) {
			tiles := layout(t, p.Code)
			taken, shown := map[point]bool{}, map[string]bool{}
			for _, tile := range tiles {
				if taken[cellOf(tile)] || !cellOf(tile).cell().In(image.Rect(0, 0, 20, 20)) {
					t.Errorf("%+v overlaps another tile, or is out of view", tile)
				}
				taken[cellOf(tile)], shown[tile.Code] = true, true
			}
			_, members, _ := places.Members(p.Code)
			for _, member := range members {
				if !shown[member.Code] {
					t.Errorf("%s has no tile", member.Name)
				}
			}
			mainland, _, err := sitesOf(p.Code)
			if err != nil {
				t.Fatal(err)
			}
			reversed, separated := distortion(mainland, tiles)
			t.Logf("%.1f%% of directions reversed, %.1f%% of neighbours separated", reversed, separated)
			if reversed > 5 || separated > 3 {
				t.Error("want at most 5% and 3%")
			}
		})
	}
}

// distortion returns the percentage of east-west and north-south relations that the tiles reverse, and of the sites
// whose nearest neighbour is three or more cells away.
func distortion(sites []site, tiles []Tile) (reversed, separated float64) {
	for i, a := range sites {
		nearest := (i + 1) % len(sites)
		for j, b := range sites {
			if a.at.x < b.at.x && tiles[i].Column > tiles[j].Column {
				reversed++
			}
			if a.at.y < b.at.y && tiles[i].Row > tiles[j].Row {
				reversed++
			}
			if j != i && a.at.distance(b.at) < a.at.distance(sites[nearest].at) {
				nearest = j
			}
		}
		if cellOf(tiles[i]).distance(cellOf(tiles[nearest])) >= 3 {
			separated++
		}
	}
	n := float64(len(sites))
	return 100 * reversed / (n * (n - 1)), 100 * separated / n
}

func TestFarIslandsLieOffTheirOwnSide(t *testing.T) {
	east, south, west := image.Pt(1, 0), image.Pt(0, 1), image.Pt(-1, 0)
	for _, c := range []struct {
		code, island string
		side         image.Point
	}{
		{"31", "Bạch Long Vĩ", east}, {"48", "Hoàng Sa", east}, {"56", "Trường Sa", east}, {"56", "Trường Sa", south},
		{"68", "Phú Quý", east.Add(south)}, {"79", "Côn Đảo", south}, {"91", "Thổ Châu", west},
		{"00", "Hoàng Sa", east}, {"00", "Trường Sa", east},
	} {
		tiles := layout(t, c.code)
		i := slices.IndexFunc(tiles, func(tile Tile) bool { return tile.Island == c.island })
		if i < 0 {
			t.Fatalf("%s is no island of %s", c.island, c.code)
		}
		for _, other := range tiles {
			beyond := (tiles[i].Column-other.Column)*c.side.X + (tiles[i].Row-other.Row)*c.side.Y
			if other.Island == "" && (beyond <= 0 || cellOf(tiles[i]).distance(cellOf(other)) < 2) {
				t.Errorf("%+v doesn't lie off %+v towards %v", tiles[i], other, c.side)
			}
		}
	}
}

func TestLayoutRefusesAnUnknownProvince(t *testing.T) {
	if _, err := Layout("99"); err == nil {
		t.Error("there was no error")
	}
}

func TestAssignAgreesWithExhaustiveSearch(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		cost := make([][]float64, 1+random.IntN(6))
		for i := range cost {
			for range 6 {
				cost[i] = append(cost[i], float64(random.IntN(20)))
			}
		}
		sum, used := 0.0, map[int]bool{}
		for i, cell := range assign(cost) {
			sum, used[cell] = sum+cost[i][cell], true
		}
		if want := cheapest(cost, 0); sum != want || len(used) != len(cost) {
			t.Fatalf("%v: %d cells cost %v, want %v", cost, len(used), sum, want)
		}
	}
}

func cheapest(cost [][]float64, used uint) float64 {
	if len(cost) == 0 {
		return 0
	}
	least := math.Inf(1)
	for cell, c := range cost[0] {
		if used&(1<<cell) == 0 {
			least = min(least, c+cheapest(cost[1:], used|1<<cell))
		}
	}
	return least
}

func BenchmarkLayout(b *testing.B) {
	for name, code := range map[string]string{"168 communes": "79", "country": places.Country.Code} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				layout(b, code)
			}
		})
	}
}
