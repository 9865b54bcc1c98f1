package opendata

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/packs/procedures"
)

// maxPostedMonths fit beside each other on a sheet of A4.
const maxPostedMonths = 12

// What a sheet says where the program doesn't know.
const (
	unknownTerm   = "Chưa rõ thời hạn, xin hỏi cán bộ tiếp nhận"
	unknownAmount = "chưa rõ mức thu, xin hỏi cán bộ tiếp nhận"
	unverified    = "(Chưa đối chiếu văn bản gốc)"
)

// Posters fills the sheets for an office's notice board. They are in Vietnamese, like the citizens' slips.
type Posters struct {
	Source // with the office's commune alone
	Desk   *reception.Desk
}

// PosterOffer is what an office is offered for its notice board.
type PosterOffer struct {
	Offer      FigureOffer       `json:"offer"`
	Procedures []PostedProcedure `json:"procedures" nullable:"false" doc:"The most used ones, and the office's own."`
	Day        string            `json:"day" doc:"Today, as a sheet shows it."`
}

// PostedProcedure is a procedure as the notice board shows it.
type PostedProcedure struct {
	Code    string   `json:"code"`
	Name    string   `json:"name"`
	Term    []string `json:"term" nullable:"false" doc:"Lines of text."`
	Fee     []string `json:"fee" nullable:"false" doc:"Lines of text."`
	Unknown bool     `json:"unknown" doc:"Its term or one of its fees isn't known."`
}

// FiguresPoster is an office's own figures, in words.
type FiguresPoster struct {
	Months []string       `json:"months" nullable:"false"`
	Rows   []PostedFigure `json:"rows" nullable:"false"`
	Notes  []string       `json:"notes" nullable:"false"`

	ShortSources []portallists.ShortSource `json:"short_sources,omitempty" doc:"Their lists miss a part of the months."`
}

// PostedFigure has a text for each month of its poster.
type PostedFigure struct {
	PublicFigure
	Cells []string `json:"cells" nullable:"false"`
}

// Figures returns the office's figures in the same ranges in which its province would publish them.
func (p *Posters) Figures(ctx context.Context, choice FigureChoice) (poster FiguresPoster, err error) {
	t, err := p.table(ctx, choice)
	if err != nil {
		return poster, err
	}
	if len(t.months) > maxPostedMonths {
		return poster, node.Errorf(node.Invalid, "Một tờ niêm yết chỉ vừa %d tháng. Hãy chọn ít tháng hơn.",
			"a sheet has room for only %d months; choose fewer", maxPostedMonths)
	}
	if poster.ShortSources, err = p.shortSources(t); err != nil {
		return poster, err
	}
	poster.Notes = t.explanation()
	for _, month := range t.months {
		poster.Months = append(poster.Months, month.Format(shownMonth))
	}
	for i, figure := range t.figures {
		posted := PostedFigure{PublicFigure: describe(figure)}
		for _, r := range t.rows[0].months {
			posted.Cells = append(posted.Cells, r.cells[i].text(figure))
		}
		poster.Rows = append(poster.Rows, posted)
	}
	return poster, nil
}

// Offer returns the figures that can be chosen, and the procedures that the sheet has unless others are chosen.
func (p *Posters) Offer() (PosterOffer, error) {
	offer := PosterOffer{
		Offer: offerOf(p.Pack(), p.Now()), Procedures: []PostedProcedure{}, Day: p.today().Format(shownDay),
	}
	book, err := p.procedureBook()
	if err != nil {
		return offer, err
	}
	var codes []string
	for found := range book.shipped.Each {
		if found.MostUsed {
			codes = append(codes, found.Code)
		}
	}
	for _, own := range book.own {
		if !slices.Contains(codes, own.Code) {
			codes = append(codes, own.Code)
		}
	}
	for _, code := range codes {
		posted, offered, err := book.post(code)
		if err != nil {
			return offer, err
		}
		if offered {
			offer.Procedures = append(offer.Procedures, posted)
		}
	}
	return offer, nil
}

// Procedure returns any procedure that the office receives today.
func (p *Posters) Procedure(code string) (PostedProcedure, error) {
	book, err := p.procedureBook()
	if err != nil {
		return PostedProcedure{}, err
	}
	posted, offered, err := book.post(code)
	if err == nil && !offered {
		err = node.Errorf(node.NotFound, "Xã không tiếp nhận thủ tục mang mã này.",
			"the office receives no procedure with this code")
	}
	return posted, err
}

// procedureBook is today's terms and fees.
type procedureBook struct {
	shipped *procedures.List
	own     []procedures.Own
	copies  reception.CopyFee
	byPages []string // the procedures that cost what copies do
}

func (p *Posters) procedureBook() (book procedureBook, err error) {
	own, err := p.Desk.OwnProcedures()
	if err != nil {
		return book, err
	}
	pack := p.Desk.Pack()
	book.shipped, book.own, err = procedures.InForce(pack, p.Desk.Now().In(pack.Zone()).Format(time.DateOnly), own)
	if err != nil {
		return book, err
	}
	book.byPages = pack.Successors.Procedures.WithSuccessors(reception.CertifiedCopies)
	book.copies, err = p.Desk.CopyFee()
	return book, err
}

// post describes a procedure. offered is false for one that is unknown, replaced or no longer received.
func (b procedureBook) post(code string) (posted PostedProcedure, offered bool, err error) {
	shipped, known, err := b.shipped.Get(code)
	if err != nil {
		return posted, false, err
	}
	if !known {
		shipped = &procedures.Procedure{Code: code}
	}
	own, offered := procedures.Own{Code: code}, known && shipped.Replaced == nil
	for _, o := range b.own {
		if o.Code == code {
			own, offered = o, !o.Ended
		}
	}
	procedure := own.Over(shipped)
	posted = PostedProcedure{Code: code, Name: procedure.Name, Term: termLines(procedure.Term)}
	// A term of the office's own replaces only the usual one, and leaves those of other cases as unverified as before.
	if term := procedure.Term; term != nil && (own.Unit == "" || len(term.If) > 0) && isUnverified(shipped, "term") {
		posted.Term = append(posted.Term, unverified)
	}
	var feeKnown bool
	posted.Fee, feeKnown = b.feeLines(shipped, own)
	posted.Unknown = !feeKnown || posted.Term[0] == unknownTerm
	return posted, offered, nil
}

func isUnverified(p *procedures.Procedure, part string) bool {
	return cmp.Or(p.Certainty[part], p.Certainty["default"], "primary") != "primary"
}

// forCitizens rewords what the terms' conditions note for officers. The sheet says once that a term is unverified.
var forCitizens = strings.NewReplacer(" (suy ra)", "", "Cổng còn ghi mức này, không nói khi nào", "Một số trường hợp")

func termLines(term *procedures.Term) []string {
	if term == nil {
		return []string{unknownTerm}
	}
	usual, err := term.Due()
	if err != nil { // The counter can't compute a due date from it either.
		return []string{unknownTerm}
	}
	lines := []string{capitalize(usual.Text().VI)}
	if term.Note != "" {
		lines = append(lines, term.Note)
	}
	for _, other := range term.If {
		separator := ": "
		if strings.Contains(other.When, separator) { // It already leads up to the term, as in "Phải xác minh: tối đa".
			separator = " "
		}
		when := forCitizens.Replace(other.When)
		lines = append(lines, when+separator+deadline.Term{Amount: other.Amount, Unit: other.Unit}.Text().VI)
	}
	return lines
}

// feeLines follows what the counter charges: a fee that was set replaces the usual one, and free cases stay free.
func (b procedureBook) feeLines(shipped *procedures.Procedure, own procedures.Own) (lines []string, known bool) {
	if c := b.copies; slices.Contains(b.byPages, shipped.Code) && c != (reception.CopyFee{}) {
		lines = []string{
			"Trang 1 và 2, mỗi trang: " + reception.Money(c.First), "Từ trang 3, mỗi trang: " + reception.Money(c.More),
		}
		if c.Most > 0 {
			lines = append(lines, "Tối đa mỗi bản: "+reception.Money(c.Most))
		}
		return lines, true
	}
	if own.Fee != "" {
		lines = []string{own.Fee}
	}
	known = true
	for _, fee := range shipped.Fees {
		if own.Fee == "" || fee.WithinDays > 0 || fee.Exemption {
			lines = append(lines, feeLine(fee))
			known = known && (fee.Amount != nil || fee.Text != "")
		}
	}
	if len(lines) == 0 {
		return []string{capitalize(unknownAmount)}, false
	}
	if own.Fee == "" && isUnverified(shipped, "fee") {
		lines = append(lines, unverified)
	}
	return lines, known
}

func feeLine(fee procedures.Fee) string {
	amount := cmp.Or(fee.Text, unknownAmount)
	switch {
	case fee.Amount == nil:
	case *fee.Amount == 0:
		amount = "miễn phí"
	case fee.PerCopy:
		amount = reception.Money(*fee.Amount) + "/bản"
	default:
		amount = reception.Money(*fee.Amount)
	}
	if fee.When == "" {
		return capitalize(amount)
	}
	if fee.Amount == nil && fee.Text == "" { // Its condition says who sets the amount.
		return fee.When + " (" + amount + ")"
	}
	return fee.When + ": " + amount
}

func capitalize(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	return string(unicode.ToUpper(first)) + text[size:]
}
