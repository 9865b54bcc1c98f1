package tilemap

import (
	"math"
	"slices"
)

// assign returns a different cell for each site, with the least sum of cost[site][cell]. It needs at least one site,
// and as many cells as sites.
//
// It uses shortest augmenting paths (Jonker and Volgenant, 1987): each new site starts the cheapest chain of moves that
// ends in a free cell. Contested cells get a price, which keeps every move's cost from being negative, so that
// Dijkstra's algorithm finds the chain.
func assign(cost [][]float64) []int {
	const nobody = -1
	cells := len(cost[0])
	cellOf, owner, price := make([]int, len(cost)), slices.Repeat([]int{nobody}, cells), make([]float64, cells)
	for added := range cost {
		distance := slices.Repeat([]float64{math.Inf(1)}, cells)
		mover, settled := make([]int, cells), make([]bool, cells)
		var end int
		for moving, spent := added, 0.0; ; {
			least := math.Inf(1)
			for cell := range cells {
				if settled[cell] {
					continue
				}
				if d := spent + cost[moving][cell] + price[cell]; d < distance[cell] {
					distance[cell], mover[cell] = d, moving
				}
				if distance[cell] < least {
					least, end = distance[cell], cell
				}
			}
			settled[end], moving = true, owner[end]
			if moving == nobody {
				break
			}
			spent = least - cost[moving][end] - price[end]
		}
		for cell := range cells {
			if settled[cell] {
				price[cell] += distance[end] - distance[cell]
			}
		}
		for moving := nobody; moving != added; {
			moving = mover[end]
			owner[end] = moving
			cellOf[moving], end = end, cellOf[moving]
		}
	}
	return cellOf
}
