# Outgoing documents (văn bản đi). A draft is submitted, signed, and then issued, which gives it its consecutive number
# and its date. The other organisations' register, in ../organisation, has the same fields as far as it can.

collections:
  - id: outgoing
    label: {vi: Văn bản đi, en: Outgoing documents}
    source: Nghị định 30/2020/NĐ-CP, Phụ lục IV, mẫu sổ đăng ký văn bản đi
    confidence: V
    title: TrichYeu
    code: SoDi
    status: TrangThai
    assigned: NguoiSoan
    columns: [SoDi, NgayBanHanh, Loai, TrichYeu, NguoiKy, TrangThai]
    sort: {field: SoanLuc, desc: true}
    asks: [Loai, TrichYeu, NguoiKy, KinhGui, NoiNhan, NoiDung]
    starts: draft
    work: {department: BoPhan, by: NguoiSoan, approval: [submitted], field: MaLinhVuc, procedure: MaTTHC}
    secret: {flag: HanChe, about: VeCanBo, roles: [lanh-dao, tinh-giam-sat]}
    numbering:
      {number: SoDi, date: NgayBanHanh, asked: XinSoLuc, series: DaySo, kind: Loai, symbol: KyHieu, waits: numbering, then: issued}
    frozen:
      statuses: [signed, numbering, issued, withdrawn]
      except: [NoiLuu, SoBan, NgayChuyen, KyNhan, GhiChu, LyDo, HanChe, VeCanBo]
    book: {date: NgayBanHanh, later: [NoiLuu, SoBan, NgayChuyen, KyNhan, GhiChu]}
    printed:
      title: {vi: Sổ đăng ký văn bản đi, en: Register of outgoing documents}
      paper_only: true
      columns:
        - {field: SoDi, label: {vi: "Số, ký hiệu văn bản", en: Number and symbol}}
        - {field: NgayBanHanh, label: {vi: Ngày tháng văn bản, en: Date}}
        - {field: TrichYeu, after: Loai, label: {vi: Tên loại và trích yếu nội dung văn bản, en: Kind and subject}}
        - {field: NguoiKy}
        - {field: NoiNhan, after: KinhGui, label: {vi: Nơi nhận văn bản, en: Recipients}}
        - {field: NoiLuu}
        - {field: SoBan}
        - {field: NgayChuyen}
        - {field: KyNhan}
        - {field: GhiChu}
    moves:
      - {id: submit, label: {vi: Trình ký, en: Submit}, from: [draft], to: submitted}
      - {id: sign, label: {vi: Ký duyệt, en: Sign}, from: [draft, submitted], to: signed, by: leader, approves: true}
      - {id: issue, label: {vi: "Cấp số, ban hành", en: Number and issue}, from: [signed], to: numbering}
      - {id: record, label: {vi: Ghi số do nơi khác cấp, en: Record a number given elsewhere}, from: [signed, numbering], to: issued, asks: [SoDi, NgayBanHanh]}
      - {id: return, label: {vi: Trả lại để sửa, en: Send back}, from: [submitted, signed, numbering], to: draft, asks: [LyDo], approves: true}
      - {id: send, label: {vi: Ghi việc gửi, en: Note the dispatch}, from: [issued], asks: [NgayChuyen], offers: [SoBan, NoiLuu, KyNhan, GhiChu]}
      - {id: withdraw, label: {vi: Thu hồi văn bản, en: Withdraw}, from: [issued], to: withdrawn, asks: [LyDo], by: leader}
    database: [SoDi, NgayBanHanh, Loai, TrangThai, BoPhan, NgayChuyen]
    privacy:
      personal: [TrichYeu, KinhGui, NoiNhan, NoiDung, CanCu, KyNhan, GhiChu, LyDo, BiTraLai]
      not_personal: [NguoiKy, ChucVu, ThayCho, KyHieu, NoiLuu, Mau]
      mentions: [TrichYeu, KinhGui, NoiNhan]
      disclosed: [SoDi, NgayBanHanh, Loai, TrangThai]
    fields:
      - {id: 1, name: Loai, label: {vi: Loại, en: Kind}, type: code, list: LoaiVanBanDi, required: true, filter: true, sortable: true, search: true, policy: review}
      # Without "V/v" or the kind's name, which a template adds.
      - {id: 2, name: TrichYeu, label: {vi: Trích yếu, en: Subject}, type: text, max: 500, required: true, search: true, policy: review}
      # The signature block reads: QuyenHan and ThayCho ("TM. ỦY BAN NHÂN DÂN", "KT. CHỦ TỊCH"), ChucVu, NguoiKy.
      # "Q." stands before ChucVu instead, and needs no ThayCho.
      - {id: 3, name: NguoiKy, label: {vi: Người ký, en: Signer}, type: text, max: 50, person: true, filter: true, sortable: true, search: true, policy: review}
      - {id: 4, name: ChucVu, label: {vi: Chức vụ, en: Signer's title}, type: text, max: 100, policy: review}
      - {id: 5, name: QuyenHan, label: {vi: Quyền hạn, en: Authority to sign}, type: code, list: QuyenHanKy, policy: review}
      - {id: 6, name: ThayCho, label: {vi: Ký cho, en: Signs for}, type: text, max: 100, policy: review,
         hint: {vi: "Tập thể hoặc chức vụ, ví dụ Ủy ban nhân dân, Chủ tịch", en: "The body or the office, such as the committee or its chairman"}}
      # The addressees stand after "Kính gửi". The recipients are the others: a template adds "Như trên" and "Lưu: VT".
      - {id: 7, name: KinhGui, label: {vi: Kính gửi, en: Addressees}, type: list, max: 300, search: true, policy: review}
      - {id: 8, name: NoiNhan, label: {vi: Nơi nhận, en: Recipients}, type: list, max: 300, search: true, policy: review}
      - {id: 9, name: BoPhan, label: {vi: Đơn vị soạn, en: Drafting unit}, type: code, list: BoPhan, filter: true, sortable: true}
      # What follows the number: "QĐ-UBND", or for a letter the issuer and the drafting unit, "UBND-KT".
      - {id: 10, name: KyHieu, label: {vi: Ký hiệu, en: Symbol}, type: text, max: 30, policy: review}
      # The consecutive number with the symbol, as it is printed: "05/QĐ-UBND". It and the date are empty until the issue.
      - {id: 11, name: SoDi, label: {vi: "Số, ký hiệu", en: Number}, type: text, max: 48, consecutive: true, filter: true, sortable: true, search: true, policy: review,
         hint: {vi: "Ví dụ 125/QĐ-UBND", en: "Such as 125/QĐ-UBND"}}
      - {id: 12, name: NgayBanHanh, label: {vi: Ngày văn bản, en: Date}, type: date, filter: true, sortable: true, policy: min}
      # A short body, one paragraph on each line. Longer text is written in Word, and that file is attached.
      - {id: 13, name: NoiDung, label: {vi: Nội dung, en: Text}, type: multiline, max: 8000, search: true, policy: review}
      # The legal grounds of a decision, each without the word "Căn cứ".
      - {id: 14, name: CanCu, label: {vi: Căn cứ, en: Legal grounds}, type: list, max: 500, policy: review}
      - {id: 15, name: TrangThai, label: {vi: Trạng thái, en: Status}, type: code, list: TrangThaiVanBanDi, filter: true, sortable: true, policy: review}
      - {id: 16, name: NguoiSoan, label: {vi: Người soạn, en: Drafted by}, type: code, list: CanBo, filter: true, sortable: true}
      - {id: 17, name: SoanLuc, label: {vi: Ngày soạn, en: Drafted}, type: datetime, filter: true, sortable: true, policy: min}
      # Columns 6 to 10 of the register, which are filled in after the issue.
      - {id: 18, name: NoiLuu, label: {vi: "Đơn vị, người nhận bản lưu", en: File copy kept by}, type: text}
      - {id: 19, name: SoBan, label: {vi: Số lượng bản, en: Copies}, type: integer}
      - {id: 20, name: NgayChuyen, label: {vi: Ngày chuyển, en: Sent}, type: date, filter: true, sortable: true}
      - {id: 21, name: KyNhan, label: {vi: Ký nhận, en: Received by}, type: text}
      - {id: 22, name: GhiChu, label: {vi: Ghi chú, en: Note}, type: text, max: 500, search: true}
      - {id: 23, name: LyDo, label: {vi: Lý do, en: Reason}, type: text, max: 500}
      - {id: 24, name: HanChe, label: {vi: Hạn chế người xem, en: Restricted}, type: bool, policy: max,
         hint: {vi: "Chỉ lãnh đạo và người soạn mới xem được. Biểu đã điền từ tệp kèm theo sẽ bị xóa hẳn.",
           en: "Only leaders and the drafter see it. Forms filled in from its files are erased."}}
      - {id: 25, name: VeCanBo, label: {vi: Về cán bộ, en: About the officer}, type: code, list: CanBo, policy: review,
         hint: {vi: "Người này không đọc được nội dung trên trang của mình, nhưng có thể đoán là có việc qua số liệu",
           en: "This officer's pages don't show its text, but the numbers may suggest that it exists"}}
      # The id of the Word template that the drafter has chosen. Without one, the template follows from the kind.
      - {id: 26, name: Mau, label: {vi: Mẫu, en: Template}, type: text, max: 128, policy: review}
      # What the document answers or was made from. At most one of these is set.
      - {id: 30, name: TuVanBan, label: {vi: Từ văn bản đến, en: From the document}, type: text, max: 64, filter: true,
         link: {to: documents, label: {vi: Soạn văn bản trả lời, en: Draft a reply}, asks: [Loai, TrichYeu],
           copies: {TrichYeu: TrichYeu, KinhGui: CoQuan, BoPhan: BoPhan}}}
      - {id: 31, name: TuPhanAnh, label: {vi: Từ phản ánh, en: From the petition}, type: text, max: 64, filter: true,
         link: {to: petitions, label: {vi: Soạn văn bản trả lời, en: Draft a reply}, asks: [Loai, TrichYeu],
           copies: {KinhGui: NguoiGui, NoiDung: TraLoi, BoPhan: BoPhan}}}
      - {id: 32, name: TuDonThu, label: {vi: Từ đơn thư, en: From the letter}, type: text, max: 64, filter: true,
         link: {to: letters, label: {vi: Soạn văn bản trả lời, en: Draft a reply}, asks: [Loai, TrichYeu],
           copies: {KinhGui: NguoiGui, NoiDung: TraLoi, BoPhan: BoPhan}}}
      - {id: 33, name: TuCuocHop, label: {vi: Từ cuộc họp, en: From the meeting}, type: text, max: 64, filter: true,
         link: {to: meetings, label: {vi: Soạn thông báo kết luận, en: Draft a notice of conclusions}, asks: [Loai, TrichYeu],
           copies: {TrichYeu: Ten}}}
      - {id: 34, name: TuHoSo, label: {vi: Từ hồ sơ, en: From the dossier}, type: text, max: 64, filter: true,
         link: {to: dossiers, label: {vi: Soạn văn bản, en: Draft a document}, asks: [Loai, TrichYeu],
           copies: {TrichYeu: TenTTHC, KinhGui: ChuHoSo}}}
      # The field of work of its dossier. An officer who is limited to other fields doesn't see the document.
      - {id: 40, name: MaLinhVuc, label: {vi: Lĩnh vực, en: Domain}, type: code, list: LinhVuc, kept_by: links}
      - {id: 41, name: MaTTHC, label: {vi: Mã thủ tục, en: Procedure code}, type: code, list: ThuTuc, kept_by: links}
      - {id: 50, name: XinSoLuc, label: {vi: Xin cấp số lúc, en: Number asked for at}, type: datetime, filter: true, sortable: true, kept_by: numbering}
      - {id: 51, name: DaySo, label: {vi: Dãy số, en: Series}, type: text, max: 80, kept_by: numbering}
      - {id: 60, name: TepDinhKem, label: {vi: Tệp, en: Files}, type: files, kind: set, kept_by: files}
      - {id: 63, name: CacBuoc, label: {vi: Các bước, en: Steps}, type: list, max: 8000, kept_by: steps}
      # The version of the records that it quotes, as the signer's machine had them.
      - {id: 64, name: PhienBanKhiKy, label: {vi: Phiên bản hồ sơ gốc khi ký, en: Version of its origin when signed},
         type: text, max: 8000, kept_by: signature}
      # Why addressees have returned it, each as "DISPATCH REASON". Here erasure and restriction cover it; a set
      # wouldn't be encrypted.
      - {id: 70, name: BiTraLai, label: {vi: Lý do nơi nhận trả lại, en: Why addressees returned it}, type: list, max: 600, kept_by: dispatch, from: province}
    sections:
      - label: {vi: Văn bản, en: Document}
        fields: [SoDi, NgayBanHanh, Loai, KyHieu, TrichYeu, KinhGui, NoiNhan, CanCu, NoiDung, Mau]
      - label: {vi: Ký, en: Signature}
        fields: [NguoiKy, ChucVu, QuyenHan, ThayCho, TrangThai, LyDo]
      - label: {vi: Soạn và gửi, en: Drafting and dispatch}
        fields: [BoPhan, NguoiSoan, SoanLuc, NgayChuyen, SoBan, NoiLuu, KyNhan, GhiChu, HanChe, VeCanBo]
    checks:
      - id: signer-missing
        when: {field: TrangThai, in: [submitted, signed]}
        then: {field: NguoiKy, set: true}
        severity: refuse
        message: {vi: "Hãy chọn người ký trước khi trình", en: "Choose the signer first"}
