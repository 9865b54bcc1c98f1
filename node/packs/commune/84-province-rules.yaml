# What the province rules for this office: one record for each rule. The collection that it
# speaks for is in Loai, and NoiDung has values of that collection's fields, as JSON. Package
# node/office/rules reads them together with what the office says itself.

collections:
  - id: province_rules
    label: {vi: Quy định của tỉnh, en: The province's rules}
    place: settings
    kept_by: rules
    from: province
    title: CanCu
    columns: [TuNgay, Loai, CanCu]
    sort: {field: TuNgay, desc: true}
    fields:
      - {id: 1, name: Loai, label: {vi: Về, en: About}, type: text, max: 64, required: true, filter: true}
      - {id: 2, name: TuNgay, label: {vi: Áp dụng từ ngày, en: From}, type: date, required: true, sortable: true}
      - {id: 3, name: DenNgay, label: {vi: Đến hết ngày, en: Until}, type: date,
         hint: {vi: "Nếu sớm hơn ngày bắt đầu: đã thu hồi trước khi áp dụng", en: "Before the first day: taken back, and never held"}}
      - {id: 4, name: CanCu, label: {vi: Căn cứ, en: Basis}, type: text, max: 300}
      - {id: 5, name: NoiDung, label: {vi: Nội dung, en: Content}, type: multiline, max: 8000, required: true}
      - {id: 6, name: NguoiGui, label: {vi: Người gửi, en: Sent by}, type: text, max: 100}
      - {id: 7, name: DaApDung, label: {vi: Bản mà máy đã áp dụng, en: Edition that the program follows}, type: text, max: 32, from: office, policy: lww}
      - {id: 8, name: DaXem, label: {vi: Bản mà cán bộ đã xem, en: Edition that an officer has seen}, type: text, max: 32, from: office, policy: lww}
      - {id: 9, name: TrungUong, label: {vi: Của trung ương, en: From the centre}, type: bool}
    sections:
      - label: {vi: Quy định, en: Rule}
        fields: [Loai, TuNgay, DenNgay, CanCu, NoiDung, NguoiGui, DaApDung, DaXem, TrungUong]
