// The floor: one square about what is in view.
void main() {
    vec2 side = vec2(gl_VertexID >> 1, gl_VertexID & 1) * 2.0 - 1.0;
    vec2 at = eye.ground.xz + side * eye.ground.w;
    paint(vec3(at.x, 0.0, at.y), vec3(0.0, 1.0, 0.0), FLOOR, 1.0, 1.0, dimming.settings.x);
}
