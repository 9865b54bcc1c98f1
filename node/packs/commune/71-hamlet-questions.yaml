# What a commune asks its hamlets, and what they answer (package hamletquestions). No field asks for a review: words and
# values are written once, and the rest only rises. What people have typed has fields of its own, so that an erasure
# takes the words and leaves the numbers.

collections:
  - id: hamlet_questions
    label: {vi: Hỏi các thôn, en: Questions to hamlets}
    kept_by: hamletquestions
    title: TieuDe
    columns: [TieuDe, HoiLuc, Han]
    sort: {field: HoiLuc, desc: true}
    privacy:
      personal: [TieuDe, NoiDung, LoiHoi]
      not_personal: [CacThon, CauHoi, CanBo, BaoCao, DaBiet]
      disclosed: [HoiLuc]
    fields:
      - {id: 1, name: TieuDe, label: {vi: Tiêu đề, en: Title}, type: text, max: 100}
      - {id: 2, name: NoiDung, label: {vi: Nội dung, en: Text}, type: multiline, max: 1000}
      - {id: 3, name: Han, label: {vi: Hạn trả lời, en: Deadline}, type: datetime, sortable: true}
      # A hamlet's code on each line. A list would hold too few.
      - {id: 4, name: CacThon, label: {vi: Các thôn, en: Hamlets}, type: multiline, max: 8000}
      # Each item is a question in JSON, without its label. LoiHoi has the labels, in the same order.
      - {id: 5, name: CauHoi, label: {vi: Kiểu câu hỏi, en: Kinds of question}, type: list, max: 1000}
      - {id: 6, name: LoiHoi, label: {vi: Câu hỏi, en: Questions}, type: list, max: 200}
      - {id: 7, name: HoiLuc, label: {vi: Hỏi lúc, en: Asked}, type: datetime, policy: min, sortable: true}
      - {id: 8, name: CanBo, label: {vi: Cán bộ, en: Officer}, type: text}
      - {id: 9, name: BaoCao, label: {vi: Cho báo cáo, en: For the report}, type: text, max: 200, filter: true}
      - {id: 10, name: DaDong, label: {vi: Đã đóng, en: Closed}, type: bool, policy: max, filter: true}
      - {id: 11, name: DaThuHoi, label: {vi: Đã thu hồi, en: Withdrawn}, type: bool, policy: max}
      # Each item has the first halves of the IDs of some answers that a closing machine had.
      - {id: 12, name: DaBiet, label: {vi: Đã biết lúc đóng, en: Known at the closing}, type: list, kind: set, max: 256}
      - {id: 20, name: HienLuc, label: {vi: Tỉnh đưa lên lúc, en: Shown by the province}, type: datetime, policy: min,
         from: province}
    sections:
      - label: {vi: Hỏi các thôn, en: Request}
        fields: [TieuDe, NoiDung, Han, CacThon, CauHoi, LoiHoi, HoiLuc, CanBo, BaoCao, DaDong, DaThuHoi, DaBiet,
                 HienLuc]

  # The key is "REQUEST/HAMLET".
  - id: hamlet_openings
    label: {vi: Thôn đã mở câu hỏi, en: Questions that hamlets have opened}
    place: settings
    kept_by: hamletquestions
    from: province
    title: YeuCau
    columns: [YeuCau, Thon, MoLuc]
    sort: {field: MoLuc, desc: true}
    fields:
      - {id: 1, name: YeuCau, label: {vi: Lần hỏi, en: Request}, type: text, max: 64, filter: true}
      - {id: 2, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon}
      - {id: 3, name: MoLuc, label: {vi: Mở lúc, en: Opened}, type: datetime, policy: min, sortable: true}
    sections:
      - {label: {vi: Lần mở, en: Opening}, fields: [YeuCau, Thon, MoLuc]}

  # The key is the ID that the phone has given the answer.
  - id: hamlet_answers
    label: {vi: Trả lời của thôn, en: Answers from hamlets}
    kept_by: hamletquestions
    from: province
    title: Thon
    columns: [Thon, NhanLuc]
    sort: {field: NhanLuc, desc: true}
    privacy: {personal: [LoiDap], not_personal: [YeuCau, GiaTri, ThayCho, MaQR], disclosed: [NhanLuc]}
    fields:
      - {id: 1, name: YeuCau, label: {vi: Lần hỏi, en: Request}, type: text, max: 64, filter: true}
      - {id: 2, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon}
      # Each item of these two is "KEY: VALUE".
      - {id: 3, name: GiaTri, label: {vi: Số liệu, en: Values}, type: list, max: 40}
      - {id: 4, name: LoiDap, label: {vi: Lời đáp, en: Words}, type: list, max: 220}
      # The IDs of all answers that this one replaces, with spaces between them.
      - {id: 5, name: ThayCho, label: {vi: Thay cho, en: Replaces}, type: list, max: 8000}
      - {id: 6, name: NhanLuc, label: {vi: Nhận lúc, en: Received}, type: datetime, policy: min, sortable: true}
      - {id: 7, name: MaQR, label: {vi: Mã QR, en: Slip}, type: text, max: 64}
      - {id: 20, name: XaNhan, label: {vi: Xã đã nhận, en: Held by the office}, type: bool, policy: max, filter: true,
         from: office}
    sections:
      - {label: {vi: Trả lời, en: Answer}, fields: [YeuCau, Thon, GiaTri, LoiDap, ThayCho, NhanLuc, MaQR, XaNhan]}

  # Only one side can create a collection's records, so the answers that officers type in have their own.
  - id: hamlet_typed_answers
    label: {vi: Trả lời ghi thay thôn, en: Answers typed in for hamlets}
    kept_by: hamletquestions
    title: Thon
    columns: [Thon, NhanLuc]
    sort: {field: NhanLuc, desc: true}
    privacy: {personal: [LoiDap], not_personal: [YeuCau, GiaTri, ThayCho, CanBo], disclosed: [NhanLuc]}
    fields:
      - {id: 1, name: YeuCau, label: {vi: Lần hỏi, en: Request}, type: text, max: 64, filter: true}
      - {id: 2, name: Thon, label: {vi: "Thôn, tổ dân phố", en: Hamlet}, type: code, list: Thon}
      - {id: 3, name: GiaTri, label: {vi: Số liệu, en: Values}, type: list, max: 40}
      - {id: 4, name: LoiDap, label: {vi: Lời đáp, en: Words}, type: list, max: 220}
      - {id: 5, name: ThayCho, label: {vi: Thay cho, en: Replaces}, type: list, max: 8000}
      - {id: 6, name: NhanLuc, label: {vi: Nhận lúc, en: Received}, type: datetime, policy: min, sortable: true}
      - {id: 7, name: CanBo, label: {vi: Cán bộ, en: Officer}, type: text}
      - {id: 8, name: DaHuy, label: {vi: Đã hủy, en: Taken back}, type: bool, policy: max}
    sections:
      - {label: {vi: Trả lời, en: Answer}, fields: [YeuCau, Thon, GiaTri, LoiDap, ThayCho, NhanLuc, CanBo, DaHuy]}
