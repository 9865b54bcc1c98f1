package households

import (
	"strconv"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Record is a [Household], a [Resident], a [Review], a [Payment] or a [Copy].
type Record interface {
	// describe returns the record's collection, its ID and the values of all its fields, with nil for an empty one.
	describe() (collection string, id ID, values map[string]any)
}

// HouseholdOf returns the household with a record's values.
func HouseholdOf(id ID, values map[string]any) Household {
	v := stored(values)
	return Household{
		ID: id, Head: v.text("ChuHo"), Number: v.text("MaHo"), Hamlet: v.text(FieldHamlet), Address: v.text("DiaChi"),
		Note: v.text("GhiChu"), Copy: v.id("BanSao"),
	}
}

func (h Household) describe() (string, ID, map[string]any) {
	return Households, h.ID, map[string]any{
		"ChuHo": text(h.Head), "MaHo": text(h.Number), FieldHamlet: text(h.Hamlet), "DiaChi": text(h.Address),
		"GhiChu": text(h.Note), "BanSao": reference(h.Copy),
	}
}

// ResidentOf returns the resident with a record's values.
func ResidentOf(id ID, values map[string]any) Resident {
	v := stored(values)
	r := Resident{
		ID: id, Name: v.text("HoTen"), Born: v.born(), Sex: v.text("GioiTinh"), Number: v.identity(),
		Household: v.id(FieldHousehold), Relation: v.text("QuanHe"), Hamlet: v.text(FieldHamlet),
		Ethnicity: v.text("DanToc"), Phone: v.text("SoDienThoai"), Status: Status(v.text(FieldStatus)),
		Since: v.text("TuNgay"), Note: v.text("GhiChu"), Copy: v.id("BanSao"), Dossier: v.id(FieldDossier),
	}
	if r.Status == "" {
		r.Status = Present
	}
	return r
}

func (r Resident) describe() (string, ID, map[string]any) {
	day, year := r.Born.values()
	if r.Status == "" {
		r.Status = Present
	}
	return Residents, r.ID, map[string]any{
		"HoTen": text(r.Name), "NgaySinh": day, "NamSinh": year, "GioiTinh": text(r.Sex), "SoDinhDanh": text(r.Number),
		FieldHousehold: reference(r.Household), "QuanHe": text(r.Relation), FieldHamlet: text(r.Hamlet),
		"DanToc": text(r.Ethnicity), "SoDienThoai": text(r.Phone), FieldStatus: string(r.Status),
		"TuNgay": text(r.Since), "GhiChu": text(r.Note), "BanSao": reference(r.Copy),
		FieldDossier: reference(r.Dossier),
	}
}

// ReviewOf returns the review with a record's values.
func ReviewOf(id ID, values map[string]any) Review {
	v := stored(values)
	return Review{
		ID: id, Household: v.id(FieldHousehold), Year: int(v.number("Nam")), Class: Class(v.text("PhanLoai")),
		Basis: v.text("CanCu"), Copy: v.id("BanSao"),
		Name: v.text("HoTen"), Born: v.born(), Number: v.identity(), Hamlet: v.text(FieldHamlet),
	}
}

func (r Review) describe() (string, ID, map[string]any) {
	day, year := r.Born.values()
	return Reviews, r.ID, map[string]any{
		FieldHousehold: reference(r.Household), "Nam": number(int64(r.Year)), "PhanLoai": text(string(r.Class)),
		"CanCu": text(r.Basis), "BanSao": reference(r.Copy),
		"HoTen": text(r.Name), "NgaySinh": day, "NamSinh": year, "SoDinhDanh": text(r.Number),
		FieldHamlet: text(r.Hamlet),
	}
}

// PaymentOf returns the payment with a record's values.
func PaymentOf(id ID, values map[string]any) Payment {
	v := stored(values)
	p := Payment{
		ID: id, Name: v.text("HoTen"), Born: v.born(), Sex: v.text("GioiTinh"), Number: v.identity(),
		Hamlet: v.text(FieldHamlet), PayeeNumber: v.text("MaSo"), Kind: PaymentKind(v.text("Loai")),
		Amount: v.number("MucHuong"), From: v.text("TuNgay"), Until: v.text("DenNgay"), Note: v.text("GhiChu"),
		Copy: v.id("BanSao"), Resident: v.id(FieldResident),
	}
	for _, other := range fields.List("KhongPhai").Get(values) {
		p.NotResident = append(p.NotResident, parseID(other))
	}
	return p
}

func (p Payment) describe() (string, ID, map[string]any) {
	day, year := p.Born.values()
	values := map[string]any{
		"HoTen": text(p.Name), "NgaySinh": day, "NamSinh": year, "GioiTinh": text(p.Sex), "SoDinhDanh": text(p.Number),
		FieldHamlet: text(p.Hamlet), "MaSo": text(p.PayeeNumber), "Loai": text(string(p.Kind)),
		"MucHuong": number(p.Amount), "TuNgay": text(p.From), "DenNgay": text(p.Until), "GhiChu": text(p.Note),
		"BanSao": reference(p.Copy), FieldResident: reference(p.Resident), "KhongPhai": nil,
	}
	var others []string
	for _, other := range p.NotResident {
		others = append(others, other.String())
		values["KhongPhai"] = others
	}
	return Payments, p.ID, values
}

// CopyOf returns the copy with a record's values.
func CopyOf(id ID, values map[string]any) Copy {
	v := stored(values)
	return Copy{
		ID: id, Kind: CopyKind(v.text("Loai")), Source: v.text("Nguon"), Date: v.text("NgayDanhSach"),
		ImportedMS: v.number("NhapLuc"), ImportedBy: v.text("NguoiNhap"),
		Households: int(v.number("SoHo")), People: int(v.number("SoNguoi")),
		New: int(v.number("SoMoi")), Changed: int(v.number("SoThayDoi")), Gone: int(v.number("SoKhongCon")),
	}
}

func (c Copy) describe() (string, ID, map[string]any) {
	return Copies, c.ID, map[string]any{
		"Loai": text(string(c.Kind)), "Nguon": text(c.Source), "NgayDanhSach": text(c.Date),
		"NhapLuc": number(c.ImportedMS), "NguoiNhap": text(c.ImportedBy),
		"SoHo": number(int64(c.Households)), "SoNguoi": number(int64(c.People)),
		"SoMoi": number(int64(c.New)), "SoThayDoi": number(int64(c.Changed)), "SoKhongCon": number(int64(c.Gone)),
	}
}

// stored is a record's values as the engine gives them.
type stored map[string]any

func (v stored) text(field string) string { return fields.Text(field).Get(v) }

func (v stored) number(field string) int64 { return fields.Number(field).Get(v) }

func (v stored) identity() string { return WithoutFiller(v.text("SoDinhDanh")) }

func (v stored) id(field string) ID { return parseID(v.text(field)) }

func (v stored) born() Born {
	if year := v.number("NamSinh"); year != 0 && v["NgaySinh"] == nil {
		return Born(strconv.FormatInt(year, 10))
	}
	return Born(v.text("NgaySinh"))
}

// parseID returns the zero ID for a text that names no record, as the generic import may have written.
func parseID(s string) ID {
	if s == "" { // That is usual, and an error takes long to make.
		return ID{}
	}
	id, err := crdt.ParseRecordID(s)
	if err != nil {
		return ID{}
	}
	return id
}

// values returns the values of the two fields for a birth. What is no year is given as a date, which the pack checks.
func (b Born) values() (day, year any) {
	if n, err := strconv.ParseInt(string(b), 10, 64); err == nil {
		return nil, n
	}
	return text(string(b)), nil
}

func text(s string) any {
	if s == "" {
		return nil
	}
	return s
}

func number(n int64) any {
	if n == 0 {
		return nil
	}
	return n
}

func reference(id ID) any {
	if id == (ID{}) {
		return nil
	}
	return id.String()
}
