package form

import (
	"cmp"
	"html"
	"math"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// validations reads the sheets' data validations, and gives cells their drop-down items and other restrictions.
func (r *reader) validations(all []*sheet) error {
	r.names = map[[2]string]string{}
	for _, name := range r.file.GetDefinedName() {
		r.names[[2]string{name.Scope, strings.ToLower(name.Name)}] = name.RefersTo
	}
	for _, s := range all {
		rules, _ := r.file.GetDataValidations(s.name) // a chart has none
		for _, rule := range rules {
			var items []string
			if rule.Type == "list" {
				items = r.items(strings.TrimPrefix(rule.Formula1, "="), s, all)
			}
			takes, allowed := map[string]Kind{"date": Moment, "textLength": Text}[rule.Type], limitOf(rule)
			r.eachUsed(rule.Sqref, s, all, func(c *cell) { c.choices, c.takes, c.limit = items, takes, allowed })
		}
	}
	return r.limits.check(ruleQuota, r.ruleCells)
}

// eachUsed calls f with the cells that a rule refers to, until the rules together have too many.
func (r *reader) eachUsed(ranges string, own *sheet, all []*sheet, f func(*cell)) {
	if r.ruleCells += len(ranges); r.ruleCells > r.limits.most(ruleQuota) { // reading them is work too
		return
	}
	rewrite(ranges, func(used *span) {
		for _, s := range all {
			if (s.name == used.sheet || used.sheet == "" && s == own) && r.ruleCells <= r.limits.most(ruleQuota) {
				s.each(used.area, func(row, col int) {
					r.ruleCells++
					f(s.at(row, col))
				})
			}
		}
	})
}

// characterReference matches a letter that some programs write by its number. The library leaves it in a validation.
var characterReference = lazyregexp.New(`&#(\d+|x[[:xdigit:]]+);`)

// items returns the items of a drop-down list, which are given in quotes, as a range, or by a range's name.
func (r *reader) items(source string, s *sheet, all []*sheet) (items []string) {
	source = characterReference.ReplaceAllStringFunc(source, html.UnescapeString)
	if strings.HasPrefix(source, `"`) {
		r.ruleCells += strings.Count(source, ",") + strings.Count(source, ";")
		if r.ruleCells > r.limits.most(ruleQuota) {
			return nil
		}
		for item := range strings.FieldsFuncSeq(source, func(r rune) bool { return strings.ContainsRune(`",;`, r) }) {
			items = append(items, oneLine(item))
		}
		return items
	}
	name := strings.ToLower(source)
	source = cmp.Or(r.names[[2]string{s.name, name}], r.names[[2]string{"Workbook", name}], source)
	r.eachUsed(source, s, all, func(c *cell) {
		if c.text != "" {
			items, r.ruleCells = append(items, oneLine(c.text)), r.ruleCells+len(c.text)/100 // a long item counts as several
		}
	})
	return items
}

func limitOf(rule *excelize.DataValidation) *limit {
	if rule.Type != "whole" && rule.Type != "decimal" {
		return nil
	}
	l := &limit{least: math.Inf(-1), most: math.Inf(1), whole: rule.Type == "whole"}
	first, err := strconv.ParseFloat(rule.Formula1, 64)
	if err != nil {
		return l
	}
	step := 0.0 // from a bound that is itself not allowed
	if l.whole && !strings.HasSuffix(rule.Operator, "OrEqual") {
		step = 1
	}
	switch second, err := strconv.ParseFloat(rule.Formula2, 64); {
	case strings.HasPrefix(rule.Operator, "greaterThan"):
		l.least = first + step
	case strings.HasPrefix(rule.Operator, "lessThan"):
		l.most = first - step
	case err == nil && (rule.Operator == "" || rule.Operator == "between"):
		l.least, l.most = first, second
	}
	return l
}
