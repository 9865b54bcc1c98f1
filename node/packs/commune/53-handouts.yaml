# Gifts and relief that are handed out to households or people. Package node/office/people/handouts reads and writes
# them. See docs/officer/handouts.md.

collections:
  - id: handouts
    label: {vi: Đợt cấp phát, en: Hand-outs}
    confidential: true
    kept_by: handouts
    title: Ten
    columns: [Ten, Ngay]
    sort: {field: Ngay, desc: true}
    privacy: {personal: [Ten], not_personal: [Hang, DonVi, YeuCau]}
    fields:
      - {id: 1, name: Ten, label: {vi: Tên đợt, en: Title}, type: text}
      - {id: 2, name: Ngay, label: {vi: Ngày lập, en: Made on}, type: date, sortable: true}
      - {id: 3, name: TheoNguoi, label: {vi: Mỗi dòng một người, en: A row is a person}, type: bool}
      - {id: 4, name: Tien, label: {vi: Số tiền, en: Money}, type: money}
      - {id: 5, name: TienTheoKhau, label: {vi: Tiền tính theo khẩu, en: Money for each member}, type: bool}
      - {id: 6, name: Hang, label: {vi: Hiện vật, en: Goods}, type: text, max: 60}
      - {id: 7, name: DonVi, label: {vi: Đơn vị tính, en: Unit}, type: text, max: 20}
      - {id: 8, name: Luong, label: {vi: Số lượng, en: Quantity}, type: decimal}
      - {id: 9, name: LuongTheoKhau, label: {vi: Hiện vật tính theo khẩu, en: Goods for each member}, type: bool}
      - {id: 10, name: YeuCau, label: {vi: Mã yêu cầu, en: Request key}, type: text, max: 64}
    sections:
      - label: {vi: Đợt cấp phát, en: Hand-out}
        fields: [Ten, Ngay, TheoNguoi, Tien, TienTheoKhau, Hang, DonVi, Luong, LuongTheoKhau, YeuCau]

  # An entry is written once. It refers to people by their records, and has a name only of someone who has none.
  - id: handout_entries
    label: {vi: Sổ cấp phát, en: Entries of hand-outs}
    confidential: true
    kept_by: handouts
    title: Viec
    columns: [Ngay, Viec, Tien, Luong]
    sort: {field: Ngay, desc: true}
    privacy:
      people: [{name: TenNguoiNhan}]
      personal: [LyDo]
      mentions: [LyDo]
      not_personal: [Dot, Dong, Ho, NhanKhau, ThietHai, NguoiNhan, Ve, DuocTinh, DaBiet, CanBo]
      disclosed: [Ngay, Viec, Thon, SoKhau, Tien, Luong]
    fields:
      - {id: 1, name: Dot, label: {vi: Đợt cấp phát, en: Hand-out}, type: text, max: 64, filter: true}
      - {id: 2, name: Dong, label: {vi: Dòng, en: Row}, type: text, max: 64}
      - {id: 3, name: Viec, label: {vi: Việc, en: Kind}, type: code, list: ViecCapPhat}
      - {id: 4, name: Buoc, label: {vi: Số lần ghi trước đó, en: Entries before it}, type: integer}
      - {id: 5, name: Ho, label: {vi: Hộ, en: Household}, type: text, max: 64}
      - {id: 6, name: NhanKhau, label: {vi: Nhân khẩu, en: Resident}, type: text, max: 64}
      - {id: 7, name: ThietHai, label: {vi: Hộ bị thiệt hại, en: Affected household}, type: text, max: 64}
      - {id: 8, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon}
      - {id: 9, name: SoKhau, label: {vi: Số khẩu, en: Household size}, type: integer}
      - {id: 10, name: Tien, label: {vi: Số tiền, en: Money}, type: money}
      - {id: 11, name: Luong, label: {vi: Số lượng hiện vật, en: Quantity of goods}, type: decimal}
      - {id: 12, name: NguoiNhan, label: {vi: Nhân khẩu nhận thay, en: Resident who receives it}, type: text, max: 64}
      - {id: 13, name: TenNguoiNhan, label: {vi: Người nhận, en: Received by}, type: text, person: true}
      - {id: 14, name: Ve, label: {vi: Về các lần ghi, en: About the entries}, type: multiline, max: 8000}
      - {id: 15, name: DuocTinh, label: {vi: Các lần phát được tính, en: Payments that count}, type: multiline}
      - {id: 16, name: DaBiet, label: {vi: Đã biết lúc khóa, en: Known at the closing}, type: multiline, max: 8000}
      - {id: 17, name: LyDo, label: {vi: Lý do, en: Reason}, type: text, max: 300}
      - {id: 18, name: CanBo, label: {vi: Cán bộ, en: Officer}, type: text}
      - {id: 19, name: Ngay, label: {vi: Ngày ghi, en: Entered on}, type: date, sortable: true}
    sections:
      - label: {vi: Lần ghi, en: Entry}
        fields: [Dot, Dong, Viec, Buoc, Ho, NhanKhau, ThietHai, Thon, SoKhau, Tien, Luong, NguoiNhan, TenNguoiNhan, Ve,
                 DuocTinh, DaBiet, LyDo, CanBo, Ngay]

  # One record for each hamlet of a hand-out, so that an erasure takes only the sheets that name its citizen.
  - id: handout_sheets
    label: {vi: Danh sách đã ký nhận, en: Signed sheets}
    confidential: true
    kept_by: handouts
    title: Thon
    columns: [Thon]
    sort: {field: Thon}
    privacy: {personal: [TepDinhKem], not_personal: [Dot], disclosed: [Thon], reusable: true}
    fields:
      - {id: 1, name: Dot, label: {vi: Đợt cấp phát, en: Hand-out}, type: text, max: 64}
      - {id: 2, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon, sortable: true}
      - {id: 60, name: TepDinhKem, label: {vi: Tệp, en: Files}, type: files, kind: set, kept_by: files}
    sections:
      - label: {vi: Danh sách, en: Sheet}
        fields: [Dot, Thon]

code_lists:
  ViecCapPhat:
    label: {vi: Việc trong đợt cấp phát, en: Kinds of entry in a hand-out}
    source: Các mã là của chương trình
    confidence: S
    items:
      - {code: listed, label: {vi: Ghi vào danh sách, en: Listed}}
      - {code: removed, label: {vi: Bỏ khỏi danh sách, en: Removed}}
      - {code: paid, label: {vi: Đã phát, en: Paid}}
      - {code: back, label: {vi: Hủy lần ghi đã phát, en: Tick taken back}}
      - {code: dropped, label: {vi: Hủy một trong các lần ghi đã phát, en: One of the ticks taken back}}
      - {code: one, label: {vi: Chốt là một lần phát, en: Settled as one payment}}
      - {code: two, label: {vi: Chốt là các lần phát riêng, en: Settled as separate payments}}
      - {code: kept, label: {vi: "Đã xem, giữ nguyên", en: Checked and kept}}
      - {code: closed, label: {vi: Khóa đợt, en: Closed}}
      - {code: reopened, label: {vi: Mở lại đợt, en: Reopened}}
