package form

import (
	"strings"

	"github.com/vungxa/vungxa/node/base/text/units"
)

// labelUnits remembers the units in a table's labels and headings, since each of them belongs to many cells. A nil one
// remembers nothing. It isn't safe for concurrent use.
type labelUnits struct {
	stated             map[string]units.Unit
	money, statedMoney map[string]float64
	own                map[string]string
}

func (l *labelUnits) ownUnitOf(heads []string) string {
	if l == nil {
		return units.Own(heads...)
	}
	return remembered(&l.own, strings.Join(heads, "\n"), func(string) string { return units.Own(heads...) })
}

func (l *labelUnits) unitIn(text string) units.Unit {
	if l == nil {
		return units.In(text)
	}
	return remembered(&l.stated, text, units.In)
}

func (l *labelUnits) moneyIn(text string) float64 {
	if l == nil {
		return units.Money(text)
	}
	return remembered(&l.money, text, units.Money)
}

func (l *labelUnits) statedMoneyIn(text string) float64 {
	if l == nil {
		return statedMoney(text)
	}
	return remembered(&l.statedMoney, text, statedMoney)
}

func remembered[T any](known *map[string]T, text string, read func(string) T) T {
	if *known == nil {
		*known = map[string]T{}
	}
	value, ok := (*known)[text]
	if !ok {
		value = read(text)
		(*known)[text] = value
	}
	return value
}
