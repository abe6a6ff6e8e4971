{#- MkDocs' own, and beside each page the same in the other languages of the site. -#}
<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9" xmlns:xhtml="http://www.w3.org/1999/xhtml">
{%- for file in pages -%}
    {% if not file.page.is_link and not file.page.meta.is_empty and (file.page.canonical_url or file.page.abs_url) %}
    <url>
         <loc>{{ (file.page.canonical_url or file.page.abs_url) | e }}</loc>
         {% if file.page.update_date %}<lastmod>{{ file.page.update_date }}</lastmod>{% endif %}
         {%- if kubefolio_languages is defined %}{% for one in kubefolio_languages(file.page.url) %}

         <xhtml:link rel="alternate" hreflang="{{ one.lang }}" href="{{ kubefolio_origin }}{{ one.link | e }}"/>
         {%- endfor %}{% endif %}
    </url>
    {%- endif -%}
{% endfor %}
</urlset>
