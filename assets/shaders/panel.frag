precision highp float;

uniform sampler2D picture;
in vec2 spot;
in vec4 colour;
out vec4 pixel;

void main() {
    pixel = colour * texture(picture, spot);
}
