"""Fill in and send forms that stop a second writer, as a browser does."""

import lxml.html


def forms_of(answer):
    return [form for form in lxml.html.fromstring(answer.text).forms if form.method == "POST"]


def mark_of(form):
    return form.xpath("string(.//input[@data-mark]/@name)")


def texts_of(form):
    return form.xpath(".//textarea[@name] | .//input[@name][not(@type) or @type='text' or @type='number']")


def opened(client, address):
    """The guarded form of a page."""
    return guarded(client.get(address))


def seen(client, address):
    """The mark of a page's guarded form, for a test that writes the other fields itself."""
    form = opened(client, address)
    return {mark_of(form): form.fields[mark_of(form)]}


def post_seen(client, address, fields, **options):
    """Post these fields alone, with the mark that the page has now."""
    return client.post(address, data=seen(client, address) | fields, **options)


def guarded(answer):
    (form,) = [form for form in forms_of(answer) if mark_of(form)]
    return form


def save(client, form, **typed):
    """Send the form as a browser does, with ``typed`` in it."""
    for name, value in typed.items():
        form.fields[name] = value
    sent = {}
    for name, value in form.form_values():
        sent.setdefault(name, []).append(value)
    return client.post(form.action, data=sent)


def meanwhile(answer):
    return [each.text_content() for each in lxml.html.fromstring(answer.text).xpath("//*[@id='meanwhile']//dd")]
