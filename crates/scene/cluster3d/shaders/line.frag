in vec2 across;
in vec4 colour;
in vec2 dash;
out vec4 pixel;

void main() {
    if (dash.y > 0.0 && fract(dash.x / dash.y) > 0.56) discard;
    float edge = clamp(across.y + 0.5 - abs(across.x), 0.0, 1.0);
    pixel = vec4(colour.rgb, colour.a * edge);
}
