# Certified copies (chứng thực bản sao từ bản chính): the register SCT/BS, whose columns are
# the fields, and the fees. What the law counts, the original's pages, is here too.
#
# Policies. serial: a number that stands on paper never changes. review: what the register
# says of a copy that somebody holds in their hands. lww: the rest.

code_lists:
  # Suggestions only: what people bring. Any other name is written as it is.
  GiayToChungThuc:
    label: {vi: Giấy tờ hay chứng thực, en: Papers often certified}
    confidence: "?"
    open: true
    items:
      - {code: Căn cước, label: {vi: Căn cước, en: Identity card}}
      - {code: Căn cước công dân, label: {vi: Căn cước công dân, en: Citizen identity card}}
      - {code: Giấy khai sinh, label: {vi: Giấy khai sinh, en: Birth certificate}}
      - {code: Giấy chứng nhận quyền sử dụng đất, label: {vi: Giấy chứng nhận quyền sử dụng đất, en: Land use certificate}}
      - {code: Giấy chứng nhận kết hôn, label: {vi: Giấy chứng nhận kết hôn, en: Marriage certificate}}
      - {code: Bằng tốt nghiệp trung học phổ thông, label: {vi: Bằng tốt nghiệp trung học phổ thông, en: Upper secondary school diploma}}
      - {code: Bằng tốt nghiệp trung học cơ sở, label: {vi: Bằng tốt nghiệp trung học cơ sở, en: Lower secondary school diploma}}
      - {code: Bằng tốt nghiệp cao đẳng, label: {vi: Bằng tốt nghiệp cao đẳng, en: College diploma}}
      - {code: Bằng tốt nghiệp đại học, label: {vi: Bằng tốt nghiệp đại học, en: University degree}}
      - {code: Học bạ, label: {vi: Học bạ, en: School report}}
      - {code: Bảng điểm, label: {vi: Bảng điểm, en: Transcript}}
      - {code: Chứng chỉ, label: {vi: Chứng chỉ, en: Certificate of training}}
      - {code: Giấy phép lái xe, label: {vi: Giấy phép lái xe, en: Driving licence}}
      - {code: Đăng ký xe, label: {vi: Đăng ký xe, en: Vehicle registration}}
      - {code: Sổ hộ khẩu, label: {vi: Sổ hộ khẩu, en: Household book}}
      - {code: Giấy xác nhận thông tin về cư trú, label: {vi: Giấy xác nhận thông tin về cư trú, en: Confirmation of residence}}
      - {code: Giấy xác nhận tình trạng hôn nhân, label: {vi: Giấy xác nhận tình trạng hôn nhân, en: Confirmation of marital status}}
      - {code: Giấy ra viện, label: {vi: Giấy ra viện, en: Hospital discharge paper}}
      - {code: Hộ chiếu, label: {vi: Hộ chiếu, en: Passport}}
      - {code: Quyết định, label: {vi: Quyết định, en: Decision}}
      - {code: Hợp đồng, label: {vi: Hợp đồng, en: Contract}}

collections:
  - id: copies
    label: {vi: Chứng thực, en: Certified copies}
    source: Các cột của sổ SCT/BS (phụ lục NĐ 23/2015/NĐ-CP) theo hai phần mềm công khai ghi giống nhau; chưa đọc được phụ lục
    confidence: S
    title: NguoiYeuCau
    code: SoChungThuc
    assigned: NguoiThu
    columns: [SoChungThuc, NgayChungThuc, NguoiYeuCau, GiayTo, SoBan, Phi, NguoiKy]
    sort: {field: NgayChungThuc, desc: true}
    kpi: {received: NgayChungThuc, resolved: NgayChungThuc}
    copies: {name: NguoiYeuCau, paper: GiayTo, pages: SoTrang, copies: SoBan, fee: Phi, at: NgayChungThuc, officer: NguoiThu, signer: NguoiKy, note: GhiChu}
    fee: {amount: Phi, paid: NgayChungThuc, officer: NguoiThu}
    book: {date: NgayChungThuc, later: [NguoiKy]}
    printed:
      title: {vi: Sổ chứng thực bản sao từ bản chính, en: Register of certified copies}
      columns:
        - {field: SoChungThuc}
        - {field: NgayChungThuc, label: {vi: "Ngày, tháng, năm chứng thực", en: Certified}}
        - {field: NguoiYeuCau, label: {vi: Họ tên của người yêu cầu chứng thực, en: Who asked}}
        - {field: GiayTo, label: {vi: "Tên của bản chính giấy tờ, văn bản", en: Paper}}
        - {field: NguoiKy, label: {vi: "Họ tên, chức danh người ký chứng thực", en: Signed by}}
        - {field: SoBan, label: {vi: Số bản sao đã được chứng thực, en: Copies}}
        - {field: Phi, label: {vi: Lệ phí/phí chứng thực, en: Fee (đồng)}}
        - {field: GhiChu}

    signed: {fields: [NguoiYeuCau, GiayTo, SoBan], while: {field: NguoiKy, set: true}}
    database: [SoChungThuc, NgayChungThuc, GiayTo, SoTrang, SoBan, Phi, _received]
    privacy:
      personal: [GhiChu]
      not_personal: [NguoiKy, NguoiThu]
      disclosed: [SoChungThuc, NgayChungThuc, GiayTo, SoBan, Phi]
      people: [{name: NguoiYeuCau}]
      keep: forever
      source: Nghị định 23/2015/NĐ-CP, Điều 13 và 14
      confidence: V
    fields:
      # By NĐ 23/2015/NĐ-CP, article 13, from 1 each year without a gap, one number for one
      # paper. Each machine keeps a book of its own.
      - {id: 1, name: SoChungThuc, label: {vi: Số chứng thực, en: Number}, type: text, max: 64, generated: yearly, sortable: true, search: true, policy: serial,
         hint: {vi: "117-1/2026 là số 117, quyển số 1/2026", en: "117-1/2026 is number 117 of book 1/2026"}}
      - {id: 2, name: NgayChungThuc, label: {vi: Ngày chứng thực, en: Certified}, type: datetime, filter: true, sortable: true, policy: review,
         hint: {vi: "Nếu để trống thì lấy lúc lưu", en: "Left empty in a new one, it is now"}}
      - {id: 3, name: NguoiYeuCau, label: {vi: Người yêu cầu, en: Who asked}, type: text, max: 200, person: true, required: true, sortable: true, search: true, policy: review}
      - {id: 4, name: GiayTo, label: {vi: Giấy tờ, en: Paper}, type: code, list: GiayToChungThuc, max: 300, required: true, filter: true, sortable: true, search: true, policy: review}
      - {id: 5, name: SoTrang, label: {vi: Số trang bản chính, en: Pages of the original}, type: integer, policy: lww}
      - {id: 6, name: SoBan, label: {vi: Số bản, en: Copies}, type: integer, required: true, policy: review}
      - {id: 7, name: Phi, label: {vi: "Phí (đồng)", en: Fee (đồng)}, type: integer, policy: review}
      - {id: 8, name: NguoiKy, label: {vi: Người ký, en: Signed by}, type: text, max: 200, filter: true, sortable: true, policy: lww,
         hint: {vi: "Họ tên, chức danh; để trống khi chưa ký", en: "Name and position; empty until it is signed"}}
      - {id: 9, name: NguoiThu, label: {vi: Người thu phí, en: Who took the fee}, type: text, max: 200, person: true, filter: true, sortable: true, policy: lww}
      - {id: 10, name: GhiChu, label: {vi: Ghi chú, en: Note}, type: text, max: 500, search: true, policy: lww}
      - {id: 11, name: TepDinhKem, label: {vi: Tệp, en: Files}, type: files, kind: set, kept_by: files}
      - {id: 12, name: DaKyDuyet, label: {vi: Nội dung đã ký duyệt, en: What was signed}, type: text, max: 8000,
         kept_by: signature}
      - {id: 95, name: LyDoDinhChinh, label: {vi: Lý do đính chính, en: Reason for the correction}, type: text,
         max: 500, kept_by: corrections}
      - {id: 96, name: CacLanHoanPhi, label: {vi: Các lần hoàn tiền, en: Refunds}, type: list, max: 2000,
         kept_by: refunds}
      - {id: 97, name: HoanPhiLuc, label: {vi: Hoàn tiền lúc, en: Refunded at}, type: datetime, kept_by: refunds}

    sections:
      - label: {vi: Bản sao, en: Copies}
        fields: [SoChungThuc, NgayChungThuc, NguoiYeuCau, GiayTo, SoTrang, SoBan, Phi, NguoiKy, NguoiThu, GhiChu]
    checks:
      - {id: copies, each: [SoBan], matches: '[1-9][0-9]*', severity: refuse,
         message: {vi: cần ít nhất 1 bản, en: should be at least 1}}

  # The newest row that has begun holds; before all of them, the defaults do.
  - id: copy_fees
    label: {vi: Phí chứng thực bản sao, en: Fees of certified copies}
    place: settings
    title: CanCu
    same: [{fields: [TuNgay]}]
    columns: [TuNgay, TrangDau, TrangSau, ToiDa, CanCu]
    sort: {field: TuNgay, desc: true}
    source: Thông tư 226/2016/TT-BTC, điều 4
    confidence: V
    defaults:
      - {TrangDau: 2000, TrangSau: 1000, ToiDa: 200000, CanCu: "Thông tư 226/2016/TT-BTC, điều 4"}
    fields:
      - {id: 1, name: TuNgay, label: {vi: Áp dụng từ ngày, en: From}, type: date, required: true, filter: true, sortable: true}
      - {id: 2, name: TrangDau, label: {vi: "Mỗi trang, trang 1 và 2 (đồng)", en: "Each of pages 1 and 2 (đồng)"}, type: integer, required: true}
      - {id: 3, name: TrangSau, label: {vi: "Mỗi trang, từ trang 3 (đồng)", en: "Each page from the third (đồng)"}, type: integer, required: true}
      - {id: 4, name: ToiDa, label: {vi: "Tối đa một bản (đồng)", en: "At most for one copy (đồng)"}, type: integer,
         hint: {vi: "Để trống nếu không có mức tối đa", en: "Empty where there is no such limit"}}
      - {id: 5, name: CanCu, label: {vi: Căn cứ, en: Basis}, type: text, max: 300, required: true,
         hint: {vi: "Số, ngày và cơ quan ban hành", en: "Its number, date and issuer"}}
    sections:
      - label: {vi: Phí, en: Fees}
        fields: [TuNgay, TrangDau, TrangSau, ToiDa, CanCu]
