# Meetings, their minutes and their numbered conclusions. A conclusion is done when its tasks are. The week's schedule
# (package node/office/registers/schedule) is a view of the meetings.

collections:
  - id: meetings
    label: {vi: Cuộc họp, en: Meetings}
    title: Ten
    code: So
    code_prefix: BB
    assigned: ChuTri
    columns: [So, Ten, Ngay, ChuTri]
    asks: [Ten, Ngay, Gio, DiaDiem, ChuTri, PhoiHop, BienBan]
    sort: {field: Ngay, desc: true}
    work: {by: ThuKy, with: PhoiHop}
    book: {date: Ngay, later: [So, NoiBo, BienBan, TepDinhKem]}
    printed:
      title: {vi: Sổ biên bản họp, en: Register of meetings}
      columns:
        - {field: So}
        - {field: Ngay}
        - {field: Ten}
        - {field: DiaDiem}
        - {field: ChuTri}
        - {field: ThuKy}
        - {field: PhoiHop}
    # A mediation or a hamlet's meeting is often held at somebody's house.
    privacy: {personal: [Ten, BienBan, DiaDiem, ThanhPhan], not_personal: [Gio]}
    fields:
      - {id: 1, name: So, label: {vi: Số biên bản, en: Number}, type: text, max: 64, generated: yearly,
         generated_with: BienBan, sortable: true, search: true, policy: serial,
         hint: {vi: "Cấp khi có biên bản: 12-1/2026 là số 12 của quyển 1 năm 2026",
                en: "Given with the minutes: 12-1/2026 is number 12 of book 1 of 2026"}}
      - {id: 2, name: Ten, label: {vi: Tên cuộc họp, en: Meeting}, type: text, max: 300, required: true, sortable: true, search: true, policy: review}
      - {id: 3, name: Ngay, label: {vi: Ngày họp, en: Day}, type: date, required: true, filter: true, sortable: true, policy: review}
      - {id: 4, name: DiaDiem, label: {vi: Địa điểm, en: Place}, type: text}
      - {id: 5, name: ChuTri, label: {vi: Chủ trì, en: Chaired by}, type: code, list: CanBo, filter: true, sortable: true}
      - {id: 6, name: ThuKy, label: {vi: Thư ký, en: Minutes by}, type: code, list: CanBo, filter: true,
         hint: {vi: Nếu để trống thì ghi tên bạn, en: "Left empty in a new record, it is you"}}
      - {id: 7, name: PhoiHop, label: {vi: Thành phần dự, en: Present}, type: list, list: CanBo, max: 64, kind: set}
      - {id: 8, name: BienBan, label: {vi: Biên bản, en: Minutes}, type: multiline, max: 8000, search: true, policy: review,
         hint: {vi: Các kết luận được ghi sau khi lưu, en: Conclusions are added after saving}}
      - {id: 9, name: Gio, label: {vi: Giờ họp, en: Hour}, type: text, max: 40, policy: review}
      - {id: 10, name: NoiBo, label: {vi: Không gửi Zalo, en: Keep off Zalo}, type: bool, policy: max}
      - {id: 11, name: ThanhPhan, label: {vi: Thành phần khác, en: Others who attend}, type: text, max: 300,
         hint: {vi: Như các phòng hay các trưởng thôn, en: Such as all departments or the hamlets' heads}}
      - {id: 60, name: TepDinhKem, label: {vi: Tệp, en: Files}, type: files, kind: set, kept_by: files}
    sections:
      - label: {vi: Cuộc họp, en: Meeting}
        fields: [Ten, Ngay, Gio, DiaDiem, ChuTri, ThuKy, So, PhoiHop, ThanhPhan, NoiBo, BienBan]

  - id: conclusions
    label: {vi: Kết luận họp, en: Conclusions}
    title: NoiDung
    assigned: ChuTri
    columns: [Ngay, ThuTu, NoiDung, BoPhan]
    sort: {field: Ngay, desc: true}
    work: {department: BoPhan, by: NguoiVaoSo}
    printed:
      title: {vi: Sổ theo dõi kết luận họp, en: Register of conclusions}
      columns:
        - {field: Ngay}
        - {field: ThuTu}
        - {field: NoiDung}
        - {field: ChuTri}
        - {field: BoPhan}
        - {field: Han}
    privacy: {personal: [NoiDung]}
    fields:
      - {id: 1, name: CuocHop, label: {vi: Từ cuộc họp, en: From the meeting}, type: text, max: 64, required: true, filter: true,
         link: {to: meetings, label: {vi: Ghi kết luận, en: Add conclusions}, asks: [NoiDung], counts: ThuTu, copies: {Ngay: Ngay, ChuTri: ChuTri}}}
      - {id: 2, name: ThuTu, label: {vi: Kết luận số, en: No.}, type: integer, sortable: true}
      - {id: 3, name: NoiDung, label: {vi: Nội dung, en: Conclusion}, type: multiline, required: true, search: true, policy: review}
      - {id: 4, name: Ngay, label: {vi: Ngày họp, en: Day of the meeting}, type: date, filter: true, sortable: true}
      - {id: 5, name: BoPhan, label: {vi: Bộ phận, en: Department}, type: code, list: BoPhan, filter: true, sortable: true}
      - {id: 6, name: Han, label: {vi: Hạn, en: Due}, type: datetime, filter: true, sortable: true, policy: review,
         hint: {vi: "Để trống: khi giao việc, máy gợi ý ngày nêu trong nội dung", en: "Left empty, a date in the text is offered for its tasks"}}
      - {id: 7, name: ChuTri, label: {vi: Người kết luận, en: Concluded by}, type: code, list: CanBo, filter: true, sortable: true}
      - {id: 8, name: NguoiVaoSo, label: {vi: Người vào sổ, en: Entered by}, type: code, list: CanBo, filter: true,
         hint: {vi: Nếu để trống thì ghi tên bạn, en: "Left empty in a new record, it is you"}}
    sections:
      - label: {vi: Kết luận, en: Conclusion}
        fields: [NoiDung, ThuTu, Ngay, BoPhan, Han, ChuTri, NguoiVaoSo]
