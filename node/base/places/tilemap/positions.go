package tilemap

import (
	_ "embed" // for the positions
	"fmt"
	"math"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/node/base/places"
)

// positions has each commune's code, latitude and longitude. NOTICE names their source.
//
//go:embed positions.csv
var positions string

// coordinates returns the rest of each commune's line, by its code.
var coordinates = sync.OnceValue(func() map[string]string {
	byCode := map[string]string{}
	for line := range strings.Lines(positions) {
		code, rest, _ := strings.Cut(line, ",")
		byCode[code] = rest
	}
	return byCode
})

// point is a position, with x growing to the east and y to the south.
type point struct{ x, y float64 }

// project converts degrees to kilometres. One scale is within 5% for the whole country.
func project(latitude, longitude float64) point { return point{107 * longitude, -111 * latitude} }

func (p point) distance(to point) float64 { return math.Hypot(p.x-to.x, p.y-to.y) }

// site is a tile together with its true position, in kilometres.
type site struct {
	Tile
	at point
}

// farKM is the distance from every other commune of its province beyond which an island is drawn closer than it lies.
const farKM = 60

// communeSites returns a province's communes, with the far islands apart.
func communeSites(province string) (mainland, islands []site, err error) {
	_, communes, ok := places.FindProvince(province)
	if !ok {
		return nil, nil, fmt.Errorf("there is no province %q", province)
	}
	var all []site
	for _, c := range communes {
		var latitude, longitude float64
		place, _, _ := strings.Cut(c.Code, "/") // The Party's and the Front's offices lie where the commune does.
		if _, err := fmt.Sscanf(coordinates()[place], "%f,%f", &latitude, &longitude); err != nil {
			return nil, nil, fmt.Errorf("reading the position of commune %s: %w", c.Code, err)
		}
		all = append(all, site{Tile{Code: c.Code, Name: c.Name}, project(latitude, longitude)})
	}
	for _, s := range all {
		nearest := math.Inf(1)
		for _, other := range all {
			if other.Code != s.Code {
				nearest = min(nearest, s.at.distance(other.at))
			}
		}
		if nearest > farKM {
			s.Island = strings.TrimPrefix(s.Name, "Đặc khu ")
			islands = append(islands, s)
		} else {
			mainland = append(mainland, s)
		}
	}
	return mainland, islands, nil
}

// archipelagos are the approximate middles of Hoàng Sa and Trường Sa, by their codes as communes.
var archipelagos = map[string]point{"20333": project(16.5, 112), "22736": project(10, 114)}

// provinceSites returns the provinces, and each archipelago as a second tile of its province.
func provinceSites() (mainland, islands []site, err error) {
	for _, p := range places.Provinces() {
		communes, far, err := communeSites(p.Code)
		if err != nil {
			return nil, nil, err
		}
		mainland = append(mainland, site{Tile{Code: p.Code, Name: p.Name}, middle(communes)})
		for _, s := range far {
			if at, ok := archipelagos[s.Code]; ok {
				islands = append(islands, site{Tile{Code: p.Code, Name: p.Name, Island: s.Island}, at})
			}
		}
	}
	return mainland, islands, nil
}

func middle(sites []site) (mean point) {
	for _, s := range sites {
		mean.x += s.at.x / float64(len(sites))
		mean.y += s.at.y / float64(len(sites))
	}
	return mean
}
