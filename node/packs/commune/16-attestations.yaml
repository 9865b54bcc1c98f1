# The books of attested signatures and transactions, which stand beside that of certified copies, with their fees and
# the wording of an attestation. The annex of NĐ 280/2025 with the current columns and wordings wasn't read.

code_lists:
  LoaiGiaoDich:
    label: {vi: Loại việc chứng thực giao dịch, en: Kinds of attested transaction}
    source: Các mức phí của Thông tư 226/2016/TT-BTC
    confidence: V
    # Each code but the last names the field of attestation_fees that holds its fee.
    items:
      - {code: GiaoDich, label: {vi: "Hợp đồng, giao dịch", en: Contract or transaction}}
      - {code: SuaDoi, label: {vi: "Sửa đổi, bổ sung, hủy bỏ", en: Amendment or cancellation}}
      - {code: SuaLoi, label: {vi: Sửa lỗi sai sót, en: Correction of a mistake}}
      - {code: MienPhi, label: {vi: "Thế chấp vay vốn nông nghiệp (miễn phí)", en: Mortgage for a farm loan (free)}}

collections:
  - id: signatures
    label: {vi: Chứng thực chữ ký, en: Attested signatures}
    source: Các cột do phần mềm đặt theo lời chứng; chưa đọc được mẫu sổ của NĐ 280/2025/NĐ-CP
    confidence: "?"
    title: NguoiYeuCau
    code: SoChungThuc
    assigned: NguoiThu
    columns: [SoChungThuc, NgayChungThuc, NguoiYeuCau, GiayTo, Phi, NguoiKy]
    sort: {field: NgayChungThuc, desc: true}
    asks: [NguoiYeuCau, SoGiayTo, GiayTo, Phi]
    kpi: {received: NgayChungThuc, resolved: NgayChungThuc}
    copies:
      {name: NguoiYeuCau, paper: GiayTo, fee: Phi, at: NgayChungThuc, officer: NguoiThu, signer: NguoiKy, note: GhiChu}
    fee: {amount: Phi, paid: NgayChungThuc, officer: NguoiThu}
    book: {date: NgayChungThuc, later: [NguoiKy]}
    printed:
      title: {vi: "Sổ chứng thực chữ ký, điểm chỉ", en: Register of attested signatures}
      columns:
        - {field: SoChungThuc}
        - {field: NgayChungThuc, label: {vi: "Ngày, tháng, năm chứng thực", en: Attested}}
        - {field: NguoiYeuCau, label: {vi: Họ tên của người yêu cầu chứng thực, en: Requested by}}
        - {field: SoGiayTo}
        - {field: GiayTo, label: {vi: "Tên của giấy tờ, văn bản", en: Document}}
        - {field: NguoiKy, label: {vi: "Họ tên, chức danh người ký chứng thực", en: Signed by}}
        - {field: Phi}
        - {field: GhiChu}
    signed: {fields: [NguoiYeuCau, SoGiayTo, GiayTo], while: {field: NguoiKy, set: true}}
    database: [SoChungThuc, NgayChungThuc, Phi, _received]
    privacy:
      personal: [GiayTo, GhiChu]
      not_personal: [NguoiKy, NguoiThu]
      disclosed: [SoChungThuc, NgayChungThuc, GiayTo, Phi]
      people: [{name: NguoiYeuCau, number: SoGiayTo}]
      keep: forever
      source: Nghị định 23/2015/NĐ-CP, Điều 13 và 14
      confidence: V
    fields:
      - {id: 1, name: SoChungThuc, label: {vi: Số chứng thực, en: Number}, type: text, max: 64, generated: yearly,
         sortable: true, search: true, policy: serial}
      - {id: 2, name: NgayChungThuc, label: {vi: Ngày chứng thực, en: Attested}, type: datetime, filter: true,
         sortable: true, policy: review, hint: {vi: Nếu để trống thì lấy lúc lưu, en: "If left empty, it is now"}}
      - {id: 3, name: NguoiYeuCau, label: {vi: Người yêu cầu, en: Requested by}, type: text, person: true,
         required: true, sortable: true, search: true, policy: review}
      - {id: 4, name: SoGiayTo, label: {vi: Số giấy tờ tùy thân, en: Identity document's number}, type: text,
         max: 100, search: true, policy: review}
      - {id: 5, name: GiayTo, label: {vi: Giấy tờ, en: Document}, type: text, max: 300, required: true, filter: true,
         sortable: true, search: true, policy: review}
      - {id: 6, name: Phi, label: {vi: "Phí (đồng)", en: Fee (đồng)}, type: integer, policy: review}
      - {id: 7, name: NguoiKy, label: {vi: Người ký, en: Signed by}, type: text, filter: true, sortable: true,
         hint: {vi: "Họ tên, chức danh; để trống khi chưa ký", en: "Name and position; empty until it is signed"}}
      - {id: 8, name: NguoiThu, label: {vi: "Người tiếp nhận, thu phí", en: Received by}, type: text, person: true,
         filter: true, sortable: true}
      - {id: 9, name: GhiChu, label: {vi: Ghi chú, en: Note}, type: text, max: 500, search: true}
      - {id: 10, name: TepDinhKem, label: {vi: Tệp, en: Files}, type: files, kind: set, kept_by: files}
      - {id: 11, name: DaKyDuyet, label: {vi: Nội dung đã ký duyệt, en: What was signed}, type: text, max: 8000,
         kept_by: signature}
      - {id: 95, name: LyDoDinhChinh, label: {vi: Lý do đính chính, en: Reason for the correction}, type: text,
         max: 500, kept_by: corrections}
      - {id: 96, name: CacLanHoanPhi, label: {vi: Các lần hoàn tiền, en: Refunds}, type: list, max: 2000,
         kept_by: refunds}
      - {id: 97, name: HoanPhiLuc, label: {vi: Hoàn tiền lúc, en: Refunded at}, type: datetime, kept_by: refunds}
    sections:
      - label: {vi: Chữ ký, en: Signature}
        fields: [SoChungThuc, NgayChungThuc, NguoiYeuCau, SoGiayTo, GiayTo, Phi, NguoiKy, NguoiThu, GhiChu]

  - id: transactions
    label: {vi: Chứng thực giao dịch, en: Attested transactions}
    source: Các cột do phần mềm đặt theo lời chứng; chưa đọc được mẫu sổ của NĐ 280/2025/NĐ-CP
    confidence: "?"
    title: BenA
    code: SoChungThuc
    assigned: NguoiThu
    columns: [SoChungThuc, NgayChungThuc, BenA, BenB, GiayTo, Phi, NguoiKy]
    sort: {field: NgayChungThuc, desc: true}
    asks: [BenA, SoGiayToA, BenB, SoGiayToB, GiayTo, Loai, SoBanGoc, SoTo, SoTrang, Phi]
    kpi: {received: NgayChungThuc, resolved: NgayChungThuc}
    copies: {name: BenA, paper: GiayTo, fee: Phi, at: NgayChungThuc, officer: NguoiThu, signer: NguoiKy, note: GhiChu}
    fee: {amount: Phi, paid: NgayChungThuc, officer: NguoiThu}
    book: {date: NgayChungThuc, later: [NguoiKy]}
    printed:
      title: {vi: Sổ chứng thực giao dịch, en: Register of attested transactions}
      columns:
        - {field: SoChungThuc}
        - {field: NgayChungThuc, label: {vi: "Ngày, tháng, năm chứng thực", en: Attested}}
        - {field: BenA}
        - {field: SoGiayToA}
        - {field: BenB}
        - {field: SoGiayToB}
        - {field: GiayTo}
        - {field: NguoiKy, label: {vi: "Họ tên, chức danh người ký chứng thực", en: Signed by}}
        - {field: Phi}
        - {field: GhiChu}
    signed: {fields: [BenA, SoGiayToA, BenB, SoGiayToB, GiayTo, Loai], while: {field: NguoiKy, set: true}}
    database: [SoChungThuc, NgayChungThuc, Loai, Phi, _received]
    privacy:
      personal: [GiayTo, GhiChu]
      not_personal: [NguoiKy, NguoiThu]
      disclosed: [SoChungThuc, NgayChungThuc, Loai, Phi]
      people: [{name: BenA, number: SoGiayToA}, {name: BenB, number: SoGiayToB}]
      keep: forever
      source: Nghị định 23/2015/NĐ-CP, Điều 13 và 14
      confidence: V
    fields:
      - {id: 1, name: SoChungThuc, label: {vi: Số chứng thực, en: Number}, type: text, max: 64, generated: yearly,
         sortable: true, search: true, policy: serial}
      - {id: 2, name: NgayChungThuc, label: {vi: Ngày chứng thực, en: Attested}, type: datetime, filter: true,
         sortable: true, policy: review, hint: {vi: Nếu để trống thì lấy lúc lưu, en: "If left empty, it is now"}}
      - {id: 3, name: BenA, label: {vi: Bên A, en: Party A}, type: text, person: true, required: true, sortable: true,
         search: true, policy: review}
      - {id: 4, name: SoGiayToA, label: {vi: Số giấy tờ bên A, en: A's identity document}, type: text, max: 100,
         search: true, policy: review}
      - {id: 5, name: BenB, label: {vi: Bên B, en: Party B}, type: text, person: true, sortable: true, search: true,
         policy: review}
      - {id: 6, name: SoGiayToB, label: {vi: Số giấy tờ bên B, en: B's identity document}, type: text, max: 100,
         search: true, policy: review}
      - {id: 7, name: GiayTo, label: {vi: Tên giao dịch, en: Transaction}, type: text, max: 300, required: true,
         filter: true, sortable: true, search: true, policy: review}
      - {id: 8, name: Loai, label: {vi: Loại việc, en: Kind}, type: code, list: LoaiGiaoDich, filter: true}
      - {id: 9, name: SoBanGoc, label: {vi: Số bản gốc, en: Originals}, type: integer, policy: review}
      - {id: 10, name: SoTo, label: {vi: Số tờ mỗi bản, en: Sheets of each}, type: integer}
      - {id: 11, name: SoTrang, label: {vi: Số trang mỗi bản, en: Pages of each}, type: integer}
      - {id: 12, name: Phi, label: {vi: "Phí (đồng)", en: Fee (đồng)}, type: integer, policy: review}
      - {id: 13, name: NguoiKy, label: {vi: Người ký, en: Signed by}, type: text, filter: true, sortable: true,
         hint: {vi: "Họ tên, chức danh; để trống khi chưa ký", en: "Name and position; empty until it is signed"}}
      - {id: 14, name: NguoiThu, label: {vi: "Người tiếp nhận, thu phí", en: Received by}, type: text, person: true,
         filter: true, sortable: true}
      - {id: 15, name: GhiChu, label: {vi: Ghi chú, en: Note}, type: text, max: 500, search: true}
      - {id: 16, name: TepDinhKem, label: {vi: Tệp, en: Files}, type: files, kind: set, kept_by: files}
      - {id: 17, name: DaKyDuyet, label: {vi: Nội dung đã ký duyệt, en: What was signed}, type: text, max: 8000,
         kept_by: signature}
      - {id: 95, name: LyDoDinhChinh, label: {vi: Lý do đính chính, en: Reason for the correction}, type: text,
         max: 500, kept_by: corrections}
      - {id: 96, name: CacLanHoanPhi, label: {vi: Các lần hoàn tiền, en: Refunds}, type: list, max: 2000,
         kept_by: refunds}
      - {id: 97, name: HoanPhiLuc, label: {vi: Hoàn tiền lúc, en: Refunded at}, type: datetime, kept_by: refunds}
    sections:
      - label: {vi: Giao dịch, en: Transaction}
        fields: [SoChungThuc, NgayChungThuc, BenA, SoGiayToA, BenB, SoGiayToB, GiayTo, Loai, SoBanGoc, SoTo, SoTrang,
          Phi, NguoiKy, NguoiThu, GhiChu]

  # In the next two, the newest row that has begun applies. Before all rows, the default does.
  - id: attestation_fees
    label: {vi: "Phí chứng thực chữ ký, giao dịch", en: Fees of signatures and transactions}
    place: settings
    title: CanCu
    same: [{fields: [TuNgay]}]
    columns: [TuNgay, ChuKy, GiaoDich, SuaDoi, SuaLoi, CanCu]
    sort: {field: TuNgay, desc: true}
    source: Thông tư 226/2016/TT-BTC, điều 4
    confidence: V
    defaults:
      - {ChuKy: 10000, GiaoDich: 50000, SuaDoi: 30000, SuaLoi: 25000, CanCu: "Thông tư 226/2016/TT-BTC, điều 4"}
    fields:
      - {id: 1, name: TuNgay, label: {vi: Áp dụng từ ngày, en: From}, type: date, required: true, filter: true,
         sortable: true}
      - {id: 2, name: ChuKy, label: {vi: "Chữ ký, mỗi giấy tờ (đồng)", en: Signatures on one document (đồng)},
         type: integer, required: true}
      - {id: 3, name: GiaoDich, label: {vi: "Hợp đồng, giao dịch (đồng)", en: Transaction (đồng)}, type: integer,
         required: true}
      - {id: 4, name: SuaDoi, label: {vi: "Sửa đổi, bổ sung, hủy bỏ (đồng)", en: Amendment (đồng)}, type: integer,
         required: true}
      - {id: 5, name: SuaLoi, label: {vi: "Sửa lỗi sai sót (đồng)", en: Correction (đồng)}, type: integer,
         required: true}
      - {id: 6, name: CanCu, label: {vi: Căn cứ, en: Basis}, type: text, max: 300, required: true,
         hint: {vi: "Số, ngày và cơ quan ban hành", en: "Its number, date and issuer"}}
    sections:
      - label: {vi: Phí, en: Fees}
        fields: [TuNgay, ChuKy, GiaoDich, SuaDoi, SuaLoi, CanCu]

  - id: attestation_wordings
    label: {vi: Lời chứng, en: Wording of attestations}
    place: settings
    title: CanCu
    same: [{fields: [TuNgay]}]
    columns: [TuNgay, CanCu]
    sort: {field: TuNgay, desc: true}
    source: Theo nguồn thứ cấp; chưa đọc được phụ lục của NĐ 280/2025/NĐ-CP
    confidence: S
    defaults:
      - CanCu: >-
          Theo nguồn thứ cấp về NĐ 23/2015 (bản sao), TT 01/2020/TT-BTP đã được thay thế (chữ ký) và mẫu số 10 của
          NĐ 280/2025 (giao dịch). Chưa đối chiếu với phụ lục NĐ 280/2025; hãy đối chiếu trước khi dùng.
        BanSao: |-
          Chứng thực bản sao đúng với bản chính
          Số chứng thực {So} quyển số {Quyen} - SCT/BS
          Ngày {Ngay} tháng {Thang} năm {Nam}
          | {ChucDanh} (ký, ghi rõ họ tên, đóng dấu)
        ChuKy: "Ngày {Ngay} tháng {Thang} năm {Nam} (Bằng chữ: {BangChu})\n\
          Tại: {CoQuan}\n\
          Tôi: {TenNguoiKy}, là {ChucDanh}\n\
          Chứng thực\n\
          Ông/bà {NguoiYeuCau}, giấy tờ tùy thân số {SoGiayTo}, cam đoan đã hiểu, tự chịu trách nhiệm về nội dung \
          của giấy tờ, văn bản và đã ký vào giấy tờ, văn bản này trước mặt ông/bà {NguoiThu} là người tiếp nhận \
          hồ sơ.\n\
          Số chứng thực {So} quyển số {Quyen} - SCT/CK, ĐC\n\
          Người tiếp nhận hồ sơ (ký, ghi rõ họ, tên) | Người thực hiện chứng thực (ký, ghi rõ họ, tên và đóng dấu)"
        GiaoDich: "Ngày {Ngay} tháng {Thang} năm {Nam} (Bằng chữ: {BangChu})\n\
          Tại: {CoQuan}\n\
          Tôi: {TenNguoiKy}, là {ChucDanh}\n\
          Chứng thực\n\
          Giao dịch {GiayTo} được giao kết giữa:\n\
          Bên A: Ông/bà {BenA}, giấy tờ tùy thân số {SoGiayToA}\n\
          Bên B: Ông/bà {BenB}, giấy tờ tùy thân số {SoGiayToB}\n\
          Các bên tham gia giao dịch cam đoan chịu trách nhiệm trước pháp luật về nội dung của giao dịch.\n\
          Tại thời điểm tiếp nhận hồ sơ yêu cầu và chứng thực, các bên tham gia giao dịch minh mẫn, nhận thức và \
          làm chủ được hành vi của mình; tự nguyện thỏa thuận giao kết giao dịch và đã ký/điểm chỉ vào giao dịch \
          này trước mặt ông/bà {NguoiThu} là người tiếp nhận hồ sơ.\n\
          Giao dịch này được lập thành {SoBanGoc} bản gốc (mỗi bản gốc gồm {SoTo} tờ, {SoTrang} trang), cấp cho: \
          ……………; lưu tại {CoQuan} 01 (một) bản gốc.\n\
          Số chứng thực {So} quyển số {Quyen} - SCT/GD\n\
          Người tiếp nhận hồ sơ (ký, ghi rõ họ, tên) | Người thực hiện chứng thực (ký, ghi rõ họ, tên và đóng dấu)"
    fields:
      - {id: 1, name: TuNgay, label: {vi: Áp dụng từ ngày, en: From}, type: date, required: true, filter: true,
         sortable: true}
      - {id: 2, name: BanSao, label: {vi: Bản sao, en: Copy}, type: multiline, required: true,
         hint: {vi: "Máy điền các chỗ như {So}. Dòng có dấu | là chỗ ký.",
                en: "Places such as {So} are filled in. A line with | is for signatures."}}
      - {id: 3, name: ChuKy, label: {vi: Chữ ký, en: Signature}, type: multiline, required: true}
      - {id: 4, name: GiaoDich, label: {vi: Giao dịch, en: Transaction}, type: multiline, required: true}
      - {id: 5, name: CanCu, label: {vi: Căn cứ, en: Basis}, type: text, max: 300, required: true,
         hint: {vi: "Số, ngày và cơ quan ban hành", en: "Its number, date and issuer"}}
    sections:
      - label: {vi: Lời chứng, en: Wording}
        fields: [TuNgay, CanCu, BanSao, ChuKy, GiaoDich]
