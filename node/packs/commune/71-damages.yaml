# The households that a disaster has hit. Package node/office/people/damages counts them for the disaster report and
# the relief list. See docs/officer/disasters.md.

code_lists:
  # Of two codes for one house, the greater counts.
  MucHongNha:
    label: {vi: Mức hỏng của nhà, en: Damage to a house}
    source: Bốn mức hỏng theo Thông tư liên tịch 43/2015; các mã là của chương trình
    confidence: S
    items:
      - {code: "5", label: {vi: Hỏng trên 70%, en: Over 70% damaged}}
      - {code: "4", label: {vi: Hỏng từ 50 đến 70%, en: 50 to 70% damaged}}
      - {code: "3", label: {vi: Hỏng từ 30 đến 50%, en: 30 to 50% damaged}}
      - {code: "2", label: {vi: Hỏng dưới 30%, en: Under 30% damaged}}
      - {code: "1", label: {vi: Bị ngập, en: Flooded}}

collections:
  - id: damages
    label: {vi: Hộ bị thiệt hại, en: Affected households}
    confidential: true
    title: ChuHo
    columns: [ChuHo, Thon, Ngay, Nha, HoTro]
    sort: {field: Ngay, desc: true}
    work: {hamlet: Thon}
    privacy:
      people: [{name: ChuHo, phone: SoDienThoai}]
      personal: [NamSinh, PhanLoai, GhiChu]
      not_personal: [Dot]
      mentions: [GhiChu]
      disclosed: [Ngay, Thon, NamSinh, SoKhau, PhanLoai, Chet, MatTich, BiThuong, SoTan, Nha, GiaTriNha, Lua, HoaMau,
                  Ao, GiaSuc, GiaCam, HoTro, Gao, Dot]
    fields:
      - {id: 1, name: ChuHo, label: {vi: Chủ hộ, en: Head}, type: text, person: true, required: true, sortable: true,
         search: true}
      - {id: 2, name: Ngay, label: {vi: Ngày thiên tai, en: Day of the disaster}, type: date, required: true,
         filter: true, sortable: true,
         hint: {vi: Ngày bắt đầu ghi trên báo cáo thiên tai, en: "Its first day, as in the disaster report"}}
      - {id: 3, name: Ho, label: {vi: Trong danh sách hộ, en: In the list of households}, type: text, max: 64,
         filter: true,
         link: {to: households, label: {vi: Ghi thiệt hại, en: Record damage}, changeable: true,
           asks: [Ngay, NamSinh, SoKhau, PhanLoai, Nha], copies: {ChuHo: ChuHo, Thon: Thon}}}
      - {id: 4, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon, filter: true}
      - {id: 5, name: NamSinh, label: {vi: Năm sinh, en: Year of birth}, type: integer, unit: năm dương lịch}
      - {id: 6, name: SoKhau, label: {vi: Số khẩu, en: Household size}, type: integer, policy: review}
      - {id: 7, name: PhanLoai, label: {vi: Diện hộ, en: Poverty class}, type: code, list: PhanLoaiHo, filter: true}
      - {id: 8, name: HoKhac, label: {vi: "Là hộ khác, chỉ trùng tên", en: Another household with the same name},
         type: bool, hint: {vi: "Chỉ chọn Có khi sổ đã có một hộ khác cùng tên chủ hộ",
                            en: "Choose Yes only if the register has another household with this head's name"}}
      - {id: 9, name: SoDienThoai, label: {vi: Số điện thoại, en: Telephone}, type: text, max: 32, search: true}
      - {id: 10, name: Chet, label: {vi: Người chết, en: Dead}, type: integer, unit: người, policy: review}
      - {id: 11, name: MatTich, label: {vi: Người mất tích, en: Missing}, type: integer, unit: người, policy: review}
      - {id: 12, name: BiThuong, label: {vi: Người bị thương, en: Injured}, type: integer, unit: người, policy: review}
      - {id: 13, name: SoTan, label: {vi: Phải sơ tán, en: Evacuated}, type: bool, filter: true}
      - {id: 14, name: Nha, label: {vi: Nhà ở, en: House}, type: code, list: MucHongNha, filter: true, policy: review}
      - {id: 15, name: GiaTriNha, label: {vi: Thiệt hại về nhà, en: Loss on the house}, type: money, policy: review}
      - {id: 16, name: Lua, label: {vi: Lúa, en: Paddy}, type: decimal, unit: ha, policy: review}
      - {id: 17, name: HoaMau, label: {vi: Hoa màu, en: Other crops}, type: decimal, unit: ha, policy: review}
      - {id: 18, name: Ao, label: {vi: Ao nuôi, en: Fish ponds}, type: decimal, unit: ha, policy: review}
      - {id: 19, name: GiaSuc, label: {vi: Gia súc chết, en: Livestock lost}, type: integer, unit: con, policy: review}
      - {id: 20, name: GiaCam, label: {vi: Gia cầm chết, en: Poultry lost}, type: integer, unit: con, policy: review}
      - {id: 30, name: HoTro, label: {vi: Tiền hỗ trợ, en: Relief money}, type: money, policy: review}
      - {id: 31, name: Gao, label: {vi: Gạo hỗ trợ, en: Relief rice}, type: integer, unit: kg, policy: review,
         hint: {vi: "Chỉ ghi số kg nguyên; số lẻ thì ghi trong đợt cấp phát",
                en: "Whole kilograms only; a hand-out takes fractions"}}
      # It holds the two texts of a hamlet's form, which have at most 4,000 characters each.
      - {id: 32, name: GhiChu, label: {vi: Ghi chú, en: Note}, type: text, max: 8000, search: true}
      - {id: 33, name: Dot, label: {vi: Đợt thiên tai, en: Disaster}, type: text, max: 500,
         hint: {vi: Chương trình tự ghi, en: The program fills this in}}
    sections:
      - label: {vi: Hộ gia đình, en: Household}
        fields: [ChuHo, Thon, NamSinh, SoKhau, PhanLoai, SoDienThoai, Ngay, Dot, HoKhac]
      - label: {vi: Thiệt hại, en: Damage}
        fields: [Chet, MatTich, BiThuong, Nha, GiaTriNha, SoTan, Lua, HoaMau, Ao, GiaSuc, GiaCam]
      - label: {vi: Hỗ trợ, en: Relief}
        fields: [HoTro, Gao, GhiChu]
    checks:
      - {id: year-of-birth, each: [NamSinh], matches: '(19|20)[0-9]{2}', severity: refuse,
         message: {vi: "cần một năm có bốn chữ số, ví dụ 1950", en: "should be a year of four digits, such as 1950"}}
      - {id: people, each: [SoKhau, Chet, MatTich, BiThuong], matches: '[0-9]{1,2}', severity: refuse,
         message: {vi: cần một số từ 0 đến 99, en: should be from 0 to 99}}
      - {id: count, each: [GiaSuc, GiaCam, Gao], matches: '[0-9]{1,6}', severity: refuse,
         message: {vi: cần một số từ 0 đến 999.999, en: "should be from 0 to 999,999"}}
      - {id: house, when: {field: GiaTriNha, set: true}, then: {field: Nha, set: true}, severity: refuse,
         message: {vi: Đã ghi thiệt hại về nhà thì hãy chọn mức hỏng của nhà,
                   en: A loss on the house needs its class of damage}}
