// Package formula computes officers' scores as Decree 335/2025/NĐ-CP prescribes, and decides to whose month a piece of
// work belongs. It is pure: it knows no records and reads no clock.
//
// The decree leaves some questions open. This package answers them. Each sheet lists the answers, and
// docs/leader/scores.md has those about approvals and handovers.
package formula

import "math"

// Rules are the numbers of the formula at some date.
type Rules struct {
	General []float64 // the maximum points of each general criterion; the rest of 100 is for results
	Fault   float64   // the percentage of an item's mark that each delay or major error takes (art. 14)
	Unmet   float64   // the percentage for a head's term that isn't met (art. 15)
	Pass    float64   // the lowest total that doesn't fail (art. 20)
}

// Item is a piece of work that counts in a month. Excused faults are left out of it.
type Item struct {
	Weight         float64 // in standard products
	Done           bool
	Extra          bool // it was taken over or unplanned, and lies outside the assigned total (art. 18.1.d)
	Delays, Errors int
}

// Score is a month's result. Each number is rounded to two places, from numbers that weren't rounded.
type Score struct {
	Assigned   float64  `json:"assigned" doc:"The weight against which the shares are measured."`
	Extra      float64  `json:"extra" doc:"The weight of finished work beyond that."`
	Quantity   float64  `json:"quantity" doc:"In percent."`
	Quality    float64  `json:"quality"`
	Timeliness float64  `json:"timeliness"`
	General    float64  `json:"general"`
	Result     *float64 `json:"result" doc:"The points for results; null in a month without work."`
	Total      *float64 `json:"total"`
}

// Month scores a month. met has a head's three further terms, and is empty for other officers.
func (r Rules) Month(items []Item, general []float64, met []bool) Score {
	var assigned, extra, extraDone, quantity, quality, timeliness float64
	for _, item := range items {
		if item.Extra {
			extra += item.Weight
		} else {
			assigned += item.Weight
		}
		if !item.Done {
			continue
		}
		if item.Extra {
			extraDone += item.Weight
		}
		quantity += item.Weight
		quality += item.Weight * r.markAfter(item.Errors)
		timeliness += item.Weight * r.markAfter(item.Delays)
	}
	if assigned == 0 { // A month of nothing but extra work is measured against that work.
		assigned, extraDone = extra, 0
	}
	score := Score{Assigned: Round(assigned), Extra: Round(extraDone), General: Round(sum(general))}
	if assigned == 0 {
		return score
	}
	share := func(weight float64) float64 { return min(100, 100*weight/assigned) }
	terms := []float64{share(quantity), share(quality), share(timeliness)}
	score.Quantity, score.Quality, score.Timeliness = Round(terms[0]), Round(terms[1]), Round(terms[2])
	for _, isMet := range met {
		if isMet {
			terms = append(terms, 100)
		} else {
			terms = append(terms, r.Unmet)
		}
	}
	result := Round(sum(terms) / float64(len(terms)) * (100 - sum(r.General)) / 100)
	score.Result, score.Total = &result, new(Round(score.General+result))
	return score
}

func (r Rules) markAfter(faults int) float64 { return max(0, 1-float64(faults)*r.Fault/100) }

// Mean returns the mean of the months that have a score (art. 17.3), or nil if none has.
func Mean(months []*float64) *float64 {
	var scored []float64
	for _, month := range months {
		if month != nil {
			scored = append(scored, *month)
		}
	}
	if len(scored) == 0 {
		return nil
	}
	return new(Round(sum(scored) / float64(len(scored))))
}

// Round rounds half up to two places. The small addition keeps a half that binary fractions have made slightly less.
func Round(x float64) float64 { return math.Floor(x*100+0.5+1e-7) / 100 }

func sum(numbers []float64) (total float64) {
	for _, n := range numbers {
		total += n
	}
	return total
}
