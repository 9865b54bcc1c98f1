package opendata

import (
	"fmt"
	"html/template"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/server/citizens"
)

const (
	shownMonth = "01/2006"
	shownDay   = "02/01/2006"
)

// markup collects a page's body.
type markup struct{ strings.Builder }

// add appends HTML. Every string among the arguments is escaped, so only the format can hold tags.
func (m *markup) add(format string, args ...any) {
	escaped := slices.Clone(args)
	for i, arg := range escaped {
		if text, ok := arg.(string); ok {
			escaped[i] = template.HTMLEscapeString(text)
		}
	}
	fmt.Fprintf(m, format, escaped...)
}

func (e edition) page(name, title string, body *markup) file {
	subtitle := fmt.Sprintf("Tháng %s đến %s. Công bố ngày %s.", e.months[0].Format(shownMonth),
		e.months[len(e.months)-1].Format(shownMonth), e.day.Format(shownDay))
	page := citizens.Page{Title: title, Subtitle: subtitle, Body: template.HTML(body.String()), Practice: e.practice}
	return file{name, page.HTML()}
}

// pages returns the static site. A commune has one page for each year, so that no page grows with the years.
func (e edition) pages(data []file) ([]file, error) {
	pages := []file{e.indexPage(), e.aboutPage(data)}
	for _, c := range e.rows {
		for _, year := range c.years() {
			pages = append(pages, e.communePage(c, year))
		}
	}
	for _, page := range pages {
		if len(page.content) >= citizens.MaxPageBytes {
			return nil, node.Errorf(node.TooLarge,
				"Trang %s sẽ nặng quá 30 KB. Hãy chọn ít chỉ số hơn, hoặc rút ngắn tên xã.",
				"the page %s would exceed 30 KB; choose fewer figures, or shorten the communes' names", page.name)
		}
	}
	return pages, nil
}

// years returns those in which the commune has figures, the latest first.
func (c communeRows) years() (years []int) {
	for _, r := range slices.Backward(c.months) {
		if r.status != statusNotReported && !slices.Contains(years, r.month.Year()) {
			years = append(years, r.month.Year())
		}
	}
	return years
}

func (c commune) pageName(year int) string { return fmt.Sprintf("xa-%s-%d.html", c.code, year) }

func (c commune) formerly() string {
	if len(c.former) == 0 {
		return ""
	}
	return " (trước đây: " + strings.Join(c.former, ", ") + ")"
}

func (e edition) indexPage() file {
	var body markup
	body.add(`<a class="button" href="%s">Cách đọc số liệu và tải dữ liệu</a>`, aboutFile)
	var missing []string
	var reported []communeRows
	for _, c := range e.rows {
		if len(c.years()) == 0 {
			missing = append(missing, c.name+c.formerly())
		} else {
			reported = append(reported, c)
		}
	}
	body.add(`<h2>%d trong %d xã, phường có số liệu</h2><div class="card">`, len(reported), len(e.rows))
	for _, c := range reported {
		body.add(`<p><a href="%s">%s</a>%s`, c.pageName(c.years()[0]), c.name, c.formerly())
		if gaps := len(e.months) - c.monthsWith(statusComplete); gaps > 0 {
			body.add(`<br><small>Thiếu %d tháng</small>`, gaps)
		}
		body.add("</p>\n")
	}
	body.add("</div>")
	if len(missing) > 0 {
		body.add(`<h2>%d xã, phường chưa có số liệu</h2><p>%s.</p>`, len(missing), strings.Join(missing, "; "))
	}
	return e.page(indexFile, e.title(), &body)
}

func (e edition) aboutPage(data []file) file {
	var body markup
	body.add(`<p><a href="%s">Các xã</a></p><div class="card">`, indexFile)
	for _, paragraph := range append(e.explanation(), mergersNote) {
		body.add("<p>%s</p>\n", paragraph)
	}
	body.add(`</div><h2>Các chỉ số</h2><div class="card">`)
	for _, figure := range e.figures {
		about := describe(figure)
		body.add("<p><b>%s</b><br>%s</p>\n", about.Label.VI, about.Definition.VI)
	}
	body.add(`</div><h2>Tải dữ liệu</h2><div class="card">`)
	for _, f := range data {
		body.add("<p><a href=\"%s\">%s</a> (%d KB)</p>\n", f.name, f.name, len(f.content)/1000+1)
	}
	body.add(`<p>Giấy phép: <a href="%s">%s</a>. Nguồn: %s.</p></div>`,
		e.licence.Path, e.licence.Title, e.province.Name)
	return e.page(aboutFile, "Cách đọc số liệu và tải dữ liệu", &body)
}

// communePage has a narrow table for each figure, which needs no scrolling sideways on a phone.
func (e edition) communePage(c communeRows, year int) file {
	var body markup
	body.add(`<p><a href="%s">Các xã</a> · <a href="%s">Cách đọc số liệu</a>`, indexFile, aboutFile)
	for _, other := range c.years() {
		if other != year {
			body.add(` · <a href="%s">Năm&nbsp;%d</a>`, c.pageName(other), other)
		}
	}
	body.add("</p>")
	if len(c.former) > 0 {
		body.add(`<p>Gồm cả số liệu của %s trước đây.</p>`, strings.Join(c.former, ", "))
	}
	body.add(`<p class="muted">Số được ghi thành khoảng để không ai bị nhận ra.</p>`)
	for i, figure := range e.figures {
		body.add("<h2>%s</h2><table>\n", describe(figure).Label.VI)
		for _, r := range slices.Backward(c.months) {
			if r.month.Year() == year {
				body.add("<tr><th>Tháng %d<td class=\"number\">%s\n", int(r.month.Month()), r.cells[i].text(figure))
			}
		}
		body.add("</table>")
	}
	return e.page(c.pageName(year), fmt.Sprintf("%s, năm %d", c.name, year), &body)
}
